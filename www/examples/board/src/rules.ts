// The options that the pages and the server share.
import { methods } from './methods'
import { migrate, migrateAction, migratePerform } from './migrations'
import { reduce } from './reducer'

export const rules = { methods, reduce, version: 2, migrate, migrateAction, migratePerform }
