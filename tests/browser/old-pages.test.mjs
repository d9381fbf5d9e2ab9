// A page that is open during a release of its app sends a card before it has seen the migration.
import { CURRENT, testNewVersion } from './deployment.mjs'

testNewVersion(CURRENT)
