import { runSuite } from '../conformance/suite.mjs'
import { inPages } from './conformance.mjs'

runSuite(inPages, (cell, index) => index % 2 === 0)
