/** Each private interface of Node that Faultline uses is removed in turn. */
import { Session } from 'node:inspector'
import Module from 'node:module'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { expectRawSocket } from '../../real-code/implementation/adapters/adapter-process.js'
import { installRequireHooks } from '../../runner/compiler/commonjs.js'

/** Node itself needs the member, so it is back before anything else can run. */
function without(owner: object, name: string, action: () => void) {
  const descriptor = Object.getOwnPropertyDescriptor(owner, name)!
  Reflect.deleteProperty(owner, name)
  try {
    action()
  } finally {
    Object.defineProperty(owner, name, descriptor)
  }
}

test.each([
  ['_resolveFilename', Module],
  ['_extensions', Module],
  ['_compile', Module.prototype],
])('without %s, loading a model file is refused by name', (name, owner) => {
  expect(() => without(owner, name, () => installRequireHooks(undefined as never))).toThrow(
    new RegExp(`cannot load a model file on Node [\\d.]+, which lacks Module\\S*${name}: use Node 26`),
  )
})

test.each([
  ['fd', undefined],
  ['fd', { fd: -1, readStop() {}, setBlocking() {} }],
  ['setBlocking', { fd: 5, readStop() {} }],
])("without a socket's %s, an adapter process is refused by name", (name, _handle) => {
  expect(() => expectRawSocket({ _handle } as never)).toThrow(
    new RegExp(`cannot run an adapter process on Node [\\d.]+, which lacks socket._handle.${name}`),
  )
})

test('if the inspector lists no variables, closures are opaque, so that no states are merged', async () => {
  const file = join(import.meta.dirname, '../../real-code/simulation/nodes/closure-scopes.ts')
  const load = (copy: string) => import(/* @vite-ignore */ `${file}?${copy}`)
  const count = [7]
  const [intact, changed] = [await load('intact'), await load('changed')]
  expect(intact.scopesOf(() => count)[0].count).toBe(count)
  const { post } = Session.prototype
  const spy = vi.spyOn(Session.prototype, 'post').mockImplementation(function (this: Session, ...args: unknown[]) {
    const [method, given, done] = args as [string, object, unknown]
    const { functionDeclaration } = given as { functionDeclaration?: string }
    const emptied = { ...given, functionDeclaration: functionDeclaration?.replace('= scopes', '= []') }
    Reflect.apply(post, this, [method, emptied, done])
  })
  onTestFinished(() => spy.mockRestore())
  expect(() => changed.scopesOf(() => count)).toThrow(changed.Opaque)
})
