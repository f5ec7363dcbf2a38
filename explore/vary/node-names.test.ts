import { expect, test } from 'vitest'
import type { Cluster } from '../../kernel/system/index.js'
import { nodesNamedIn, renameNodes, withExistingNodes } from './node-names.js'

const clusterOf = (count: number) =>
  ({ nodes: Array.from({ length: count }, (_, i) => ({ id: `server${i + 1}`, role: 'server' })) }) as unknown as Cluster

test('an operation at a missing node moves to the last of its role', () => {
  const lists = [[{ f: 'read', at: 'server5' }], [{ f: 'read', at: 'server1' }]]
  expect(withExistingNodes(lists, clusterOf(3))).toEqual([[{ f: 'read', at: 'server3' }], lists[1]])
})

test('a setting names nodes at any depth, and only those of the cluster', () => {
  const setting = { promotes: 'server2', names: ['server1', 'server9'], method: 'FIRST' }
  expect(nodesNamedIn(setting, clusterOf(3))).toEqual(['server2', 'server1'])
})

test('renaming repeats no node in a list, and keeps other repetitions', () => {
  const setting = { names: ['server5', 'server3'], weights: [1, 1] }
  expect(renameNodes(setting, new Map([['server5', 'server3']]))).toEqual({ names: ['server3'], weights: [1, 1] })
})
