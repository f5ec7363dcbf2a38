/** Replacing the workload of a protocol. */
import { List } from 'immutable'
import { expect, test } from 'vitest'
import { erased, type ToyState, toy, toyWords } from '../../test/protocols/minimal.js'
import { Steered } from '../../test/protocols/runs.js'
import { System } from '../index.js'

const { next, complete } = toyWords
const protocol = toy(
  { invoke: { go: (state: ToyState, { id }) => next(state, complete(id)) } },
  { nodes: 2, workload: [[{ f: 'go', value: 1 }], [{ f: 'go', value: 2, at: 'node2' }]] },
)

test('the workload is available as JSON', () => {
  const { cluster } = new System(erased(protocol))
  expect(cluster.workload).toEqual([[{ f: 'go', value: 1 }], [{ f: 'go', value: 2, at: 'node2' }]])
  expect(cluster.isWorkloadReplaced).toBe(false)
})

test('a given workload replaces the whole workload of the protocol', () => {
  const steered = new Steered(protocol, { workload: [[{ f: 'go', value: 7, at: 'node1' }]] })
  expect(steered.enabled()).toEqual([
    { type: 'invoke', client: 'client1', node: 'node1', operation: { f: 'go', value: 7 } },
  ])
  expect(steered.system.cluster.isWorkloadReplaced).toBe(true)
  expect(new Steered(protocol, { workload: [] }).enabled()).toEqual([])
})

test('a given workload is validated like that of the protocol', () => {
  const position = (workload: readonly (readonly { f: string; at?: string }[])[]) => () =>
    new System(erased(protocol), { workload })
  expect(position([[{ f: 'fly' }]])).toThrow('expected a node that accepts operation client1#1 (fly), got none')
  expect(position([[{ f: 'go', at: 'node3' }]])).toThrow(
    'expected operation client1#1 (go) to name nodes that accept it',
  )
})

test('a workload with Immutable values has no JSON form', () => {
  const workload = [[{ f: 'go' as const, value: List([1]) as unknown as number }]]
  expect(new System(erased(toy({ invoke: { go: (state) => next(state) } }, { workload }))).cluster.workload).toBeNull()
})
