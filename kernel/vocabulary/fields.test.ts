import { expect, it } from 'vitest'
import { configWith, describeField, formatSettings } from './fields.js'

const definition = {
  configs: { first: { replicas: 3, acks: 'all', elr: true } },
  fields: {
    replicas: { about: 'how many', setting: 'replication.factor', least: 1, tried: 3 },
    acks: {
      about: 'what is waited for',
      values: ['0', 'all'],
      setting: { name: 'acks', means: { '0': '0', '-1': 'all' } },
    },
    elr: {
      about: 'who may lead',
      values: [true, false],
      setting: { name: 'elr.version', means: { '0': false, '1': true } },
    },
  },
}

it('accepts settings of the real system under their own names', () => {
  const given = (config: object) => configWith('toy', definition, config)
  expect(given({ 'replication.factor': 2, acks: '0' })).toEqual({ replicas: 2, acks: '0', elr: true })
  expect(given({ 'elr.version': 0 })).toEqual({ replicas: 3, acks: 'all', elr: false })
  expect(() => given({ 'replication.factor': 0 })).toThrow(
    'expected replicas (how many) to be a whole number from 1 on',
  )
  expect(() => given({ 'replication.factors': 1 })).toThrow(/replication\.factors/)
})

it('formats a configuration in the spelling of the real system', () => {
  expect(formatSettings(definition.fields, { replicas: 2, acks: 'all', elr: false, clients: [] })).toEqual([
    'replication.factor=2',
    'acks=-1',
    'elr.version=0',
  ])
  expect(describeField(definition.fields.replicas)).toBe('replication.factor: how many')
})

it('refuses a configuration with too many nodes before it seeks conflicts', () => {
  const cluster = ({ servers }: { servers: number }) => ({ server: servers })
  const declared = { configs: { small: { servers: 1 } }, cluster, conflict: () => 'a conflict' }
  expect(() => configWith('model', declared, { servers: 1e9 })).toThrow('expected 1 to 64 nodes, got 1000000000')
  expect(() => configWith('model', declared, { servers: 64 })).toThrow('a conflict')
})

it('accepts the budget unsent only where nodes can crash', () => {
  const given = (budgets: Record<string, number>) =>
    configWith(
      'model',
      { configs: { calm: { faults: {} } }, fields: { faults: { about: 'faults', budgets } } },
      { faults: { unsent: 0 } },
    )
  expect(given({ crash: 1 })).toEqual({ faults: { unsent: 0 } })
  expect(() => given({ loss: 1 })).toThrow('got unsent')
})
