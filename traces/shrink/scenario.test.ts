import { expect, test } from 'vitest'
import { type AnyProtocol, System } from '../../kernel/index.js'
import { quorumStore } from '../../models/quorum-store/index.js'
import { replicaSet } from '../../models/replica-set/index.js'
import { withOneClientLess } from '../../models/shared/simpler.js'
import { type OperationFields, withSmallerConfigs, withSmallerValue } from './scenario.js'

test('values and keys get smaller, and no two writes become the same', () => {
  const write = (key: string, value: number) => ({ f: 'write' as const, key, value })
  const workload = [
    [write('x', 1), write('y', 2)],
    [write('x', 3), { f: 'read' as const, key: 'x' }],
  ]
  const system = new System(quorumStore as unknown as AnyProtocol, { config: 'abd', workload })
  const candidates = [...withSmallerValue(system, [], workload)].map(
    ({ scenario }) => scenario.workload!.flat() as unknown as readonly OperationFields[],
  )
  const writesOf = (operations: readonly OperationFields[]) =>
    operations.filter(({ f }) => f === 'write').map(({ key, value }) => `${key}=${value}`)
  expect(candidates.map(writesOf).map(String)).toEqual(['x=1,x=2,x=3', 'x=1,y=1,x=3', 'x=1,y=2,x=2'])
})

test('a configuration loses a client only while its workload is in use', () => {
  const protocol = replicaSet as unknown as AnyProtocol
  const smaller = withOneClientLess(replicaSet.definition.configs.w1!)
  expect(withSmallerConfigs(new System(protocol, { config: 'w1' }), smaller)).toHaveLength(2)
  const workload = [[{ f: 'write', value: 1, at: 'member1' }]]
  expect(withSmallerConfigs(new System(protocol, { config: 'w1', workload }), smaller)).toEqual([])
})
