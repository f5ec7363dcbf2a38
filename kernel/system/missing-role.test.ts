import { expect, test } from 'vitest'
import { ModelError } from '../base/errors.js'
import { ModelGuards } from '../guards/model-guards.js'
import { callHandler } from './calls.js'

interface Context {
  readonly nodes: Readonly<Record<string, readonly string[]>>
}

const calling = (handler: (context: Context) => unknown) => () =>
  callHandler(
    new ModelGuards('m').trackerOf('m: east.init'),
    handler,
    [{ nodes: { east: ['east'] } }],
    undefined,
    false,
  )

test('a handler that fails for lack of a role gets an error that names the role', () => {
  const call = calling(({ nodes }) => nodes.replica!.filter((id) => id !== 'east'))
  expect(call).toThrow(ModelError)
  expect(call).toThrow('expected a role named replica, since the handler reads nodes.replica, got the roles east')
})

test('a handler that only asks for a role keeps its own error', () => {
  expect(calling(({ nodes }) => (nodes.witness ?? [])[0]!.length)).toThrow('the handler threw: Cannot read properties')
})
