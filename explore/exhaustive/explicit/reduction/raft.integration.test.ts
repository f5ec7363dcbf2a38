/** The savings from reductions in Raft, where most states differ only in dead messages or node names. */
import { describe, expect, test } from 'vitest'
import { catalogue } from '../../../../properties/index.js'
import { isLiveness, propertiesFor } from '../../../../properties/kinds/index.js'
import { runAndRelease } from '../../../../test/searches/release.js'
import { protocolChecker } from '../../model/protocol-instance.js'
import type { Reductions } from './reduced-space.js'

const suite = catalogue.find(({ protocol }) => protocol.name === 'raft')!
const threeNodes = suite.protocol.definition.configs['three-nodes'] as object
const write = (value: number) => [{ f: 'write', value }]
const quiescent = { ...threeNodes, heartbeats: false, noOp: false, giveUp: 0 }

function distinct(fields: object, reductions: Reductions): number {
  const properties = propertiesFor(suite, 'three-nodes').filter(
    (each) => each.kind !== 'sometimes' && !isLiveness(each),
  )
  const system = { config: { ...quiescent, ...fields } }
  const {
    end,
    distinct: found,
    findings,
  } = runAndRelease(protocolChecker(suite.protocol, properties, { system, reductions }))
  expect(end).toBe('complete')
  expect(findings.every(({ length }) => length === undefined)).toBe(true)
  return found
}

const both = { obsolete: true, symmetry: true }

test('two writes and one election: symmetry saves five states of six, dead messages a quarter of the rest', () => {
  const fields = { clients: [write(1), write(2)], timeouts: 1 }
  expect(distinct(fields, {})).toBe(69_347)
  expect(distinct(fields, { symmetry: true })).toBe(11_567)
  expect(distinct(fields, both)).toBe(8_570)
})

describe('a write and two elections', () => {
  const fields = { clients: [write(1)], timeouts: 2 }
  test('have 23,619 reduced states', () => expect(distinct(fields, both)).toBe(23_619))
  test('have 1,525,814 states', { tags: ['long'] }, () => expect(distinct(fields, {})).toBe(1_525_814))
})

test('without refusals, requests of earlier terms are dead too, and the debug mode confirms it', () => {
  const config = { ...quiescent, clients: [], timeouts: 2, refusals: false }
  const { definition } = suite.protocol
  const protocol = { ...suite.protocol, definition: { ...definition, configs: { silent: config } } }
  const [checked, reduced] = [{ checkReductions: true }, { reductions: both }].map((options) =>
    runAndRelease(protocolChecker(protocol, [], options)),
  )
  expect([checked!.end, reduced!.end]).toEqual(['complete', 'complete'])
  expect(checked!.reductions.checked!.deadMessages).toBeGreaterThan(1_000)
  expect(reduced!.distinct * 20).toBeLessThan(checked!.distinct)
})
