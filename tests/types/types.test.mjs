// The package's types: programs that must compile, and lines that must not.
import { it } from 'node:test'
import { compile } from './project.mjs'

it('the type tests and the examples in the docs compile', () => {
  compile('typescript-7', 'tsconfig.json')
  compile('typescript-7', 'tsconfig.stores.json')
})

it("a server's types need no DOM library", () => compile('typescript-7', 'tsconfig.node.json'))
