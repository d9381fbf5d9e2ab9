// The conformance suite of tests/conformance, with pages in Node.js.
import { inNode, runSuite } from '../conformance/suite.mjs'

runSuite(inNode)
