/** An implementation gets the properties that its mapping supports, and the result names the others. */
import { List, Map, Set } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { always, everyStep, suite } from '../../../index.js'
import { raft, threeNodes } from '../../../models/raft/index.js'
import { propertiesOf } from '../../../properties/index.js'
import { isLiveness, neverDecreases, type Property } from '../../../properties/kinds/index.js'
import type { RaftView } from '../../../properties/suites/raft/invariants.js'
import { implemented, inProcess } from '../../implementation/index.js'

interface Status {
  term: number
  vote: string | null
}
type Ask = { type: 'ask'; term: number }

/** Votes for the first candidate of each later term, and never leads. `saves` selects the states that reach its disk. */
const voter = (saves: (status: Status) => boolean) =>
  inProcess<Status, Ask>(({ node, nodes, disk }) => {
    let status = (disk as Status | null) ?? { term: 0, vote: null }
    return (event) => {
      if (event.type === 'timeout') status = { term: status.term + 1, vote: node }
      if (event.type === 'receive' && event.message.term > status.term)
        status = { term: event.message.term, vote: event.from }
      const peers = event.type === 'timeout' ? nodes.server!.filter((to) => to !== node) : []
      const sent = peers.map((to) => ({ to, message: { type: 'ask' as const, term: status.term } }))
      return { state: status, sent, fingerprint: '', ...(saves(status) && { disk: { ...status } }) }
    }
  })

const election = ({ term, vote }: Status) => ({ role: 'follower' as const, currentTerm: term, votedFor: vote })
const whole = (status: Status) => ({
  ...election(status),
  commitIndex: 0,
  log: List<never>(),
  votes: Set<string>(),
  matchIndex: Map<string, number>(),
})

function hosted(state: (status: Status) => Partial<ReturnType<typeof whole>>, saves = (_: Status) => true) {
  const server = {
    adapter: voter(saves),
    state,
    timers: () => ['election' as const],
    messages: { toModel: () => undefined },
  }
  const small = { ...threeNodes, servers: 2, clients: [], timeouts: 3, faults: { crash: 1, restart: 1 } }
  return implemented(raft, { server }, { configs: { small } })
}

/** A server that never leads makes no progress. */
const guarantees = propertiesOf(raft).filter((property) => property.kind !== 'sometimes' && !isLiveness(property))
const SMALL = { runs: 20, states: 200, workers: 1 }
const commands = {
  check: async (checks: ReturnType<typeof suite>) => (await check(checks, SMALL)).targets[0]!,
  exhaust: (checks: ReturnType<typeof suite>) => exhaust(checks, { workers: 1 }),
}

describe.each(Object.entries(commands))('%s', (_, run) => {
  async function resultOf(protocol: ReturnType<typeof hosted>, given: readonly Property<RaftView>[]) {
    const { verdict, properties, unexercised = [] } = await run(suite(protocol, given))
    const needs = unexercised.flatMap(({ names, needs }) => (needs ? names.map((name) => [name, needs]) : []))
    return { verdict, checked: properties.map(({ name }) => name), needs: Object.fromEntries(needs) }
  }
  const optional = (property: Property<RaftView>) => ({ ...property, isOptional: true as const })

  test('checks or lists every property, with what it needs', async () => {
    const { verdict, checked, needs } = await resultOf(hosted(election), guarantees)
    expect(verdict).toBe('valid')
    expect(checked).toContain('election safety')
    expect(needs).toMatchObject({ 'log matching': 'server.log', 'state machine safety': 'server.commitIndex' })
    const applicable = guarantees.filter(({ appliesTo }) => appliesTo === undefined).map(({ name }) => name)
    expect([...checked, ...Object.keys(needs)]).toEqual(expect.arrayContaining(applicable))
    expect(checked.filter((name) => name in needs)).toEqual([])
  })

  test('leaves out a property about a message that is never translated', async () => {
    const { checked, needs } = await resultOf(hosted(whole), guarantees)
    expect(checked).toContain('one vote per term')
    expect(needs['only a candidate counts votes']).toBe('vote from messages.toModel')
  })

  test('leaves out deep reads and step properties, and does not pass without a guarantee', async () => {
    const properties = [
      always<RaftView>('deep', ({ nodes }) => nodes.server.every((each) => each.currentTerm < 3 || !each.hearsLeader)),
      everyStep<RaftView>('per node', neverDecreases('server', 'commitIndex')),
      everyStep<RaftView>(
        'step',
        (before, after) => before.nodes.server[0]!.log.size <= after.nodes.server[0]!.log.size,
      ),
      everyStep<RaftView>('message', (_, __, event) => event.type !== 'deliver' || !('granted' in event.message)),
    ]
    const { verdict, needs } = await resultOf(hosted(election), properties.map(optional))
    expect(verdict).toBe('unknown')
    expect(needs).toEqual({
      deep: 'server.hearsLeader',
      'per node': 'server.commitIndex',
      step: 'server.log',
      message: 'messages.toModel',
    })
  })

  test('refuses a property that is selected by name', async () => {
    await expect(resultOf(hosted(election), propertiesOf(raft, 'log matching'))).rejects.toThrow('reads server.log')
  })
})

test.each([
  ['every state', () => true, 'valid'],
  ['no state', () => false, 'invalid'],
  ['all but term 2', ({ term }: Status) => term !== 2, 'invalid'],
])("'one vote per term', selected alone, judges a server that saves %s", async (_, saves, verdict) => {
  const checks = suite(hosted(whole, saves), propertiesOf(raft, 'one vote per term'))
  expect(await exhaust(checks, { workers: 1 })).toMatchObject({ verdict })
})
