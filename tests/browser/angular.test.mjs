// Angular's binding, with and without zone.js. tests/engines/angular.test.mjs has the oldest version.
import { after } from 'node:test'
import { testAngular } from './angular/cases.mjs'
import { launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

testAngular('22', browser, '.')
