/** Each error has a scripted run, so that these tests do not depend on how soon a search finds it. */
import { describe, expect, it } from 'vitest'
import { Judge } from '../../explore/index.js'
import { isReachability, isSafety } from '../../kernel/base/property-kinds/index.js'
import type { ScheduledEvent } from '../../kernel/index.js'
import { MachineSystem } from '../../kernel/machine/index.js'
import type { MachineSuite, Suite } from '../../properties/kinds/index.js'
import { Steered } from '../../test/protocols/runs.js'
import { exhaustMachine } from '../../test/searches/machines.js'
import { runSymbolic } from '../../test/searches/symbolic.js'
import { sample } from '../../test/suites/sampling.js'
import * as bookkeeper from './bookkeeper.js'
import * as chord from './chord.js'
import * as epaxos from './epaxos.js'
import * as zyzzyva from './zyzzyva.js'

/** Names events without the contents of their messages, which a fix may change. */
class Script extends Steered {
  constructor(readonly suite: Suite) {
    super(suite.protocol)
  }

  invoke(client: string, node: string): this {
    return this.#takeNewest(
      `${client} at ${node}`,
      (event) => event.type === 'invoke' && event.client === client && event.node === node,
    )
  }

  timeout(node: string, timer: string): this {
    return this.#takeNewest(
      `${timer} at ${node}`,
      (event) => event.type === 'timeout' && event.node === node && event.timer.includes(timer),
    )
  }

  /** Delivers the newest message of a type, or of any type for `*`, from each sender to each receiver. */
  deliver(type: string, senders: string | string[], receivers: string | string[]): this {
    for (const from of [senders].flat())
      for (const to of [receivers].flat())
        this.#takeNewest(`${type} from ${from} to ${to}`, (event) => {
          if (event.type !== 'deliver' || event.from !== from || event.to !== to) return false
          return type === '*' || (event.message as { type: string }).type === type
        })
    return this
  }

  roundTrip(type: string, sender: string, receivers: string | string[]): this {
    return this.deliver(type, sender, receivers).deliver('*', receivers, sender)
  }

  violated(): string[] {
    const judge = new Judge(this.system)
    return this.suite.properties
      .filter((property) => isSafety(property) && judge.failsAt(this.run, property) !== undefined)
      .map(({ name }) => name)
  }

  #takeNewest(description: string, matches: (event: ScheduledEvent) => boolean): this {
    const event = this.enabled().findLast(matches)
    if (!event) throw new Error(`Expected ${description} to be enabled after step ${this.run.length}`)
    return this.take(event)
  }
}

const replicas = (...numbers: number[]): string[] => numbers.map((number) => `replica${number}`)

describe('Chord', () => {
  /** Takes the actions in order, and returns the invariants that the last state violates. */
  function violatedAfter({ machine, properties }: MachineSuite, actions: string[]): string[] {
    const system = new MachineSystem(machine)
    let state: number[] = []
    const moveTo = (words: Int32Array, length: number): void => {
      state = [...words.subarray(0, length)]
    }
    system.initial(moveTo)
    for (const action of actions) {
      const before = state
      const index = system.actions.findIndex(({ label }) => label === action)
      system.successorsBy(index, before, moveTo)
      expect(state, action).not.toEqual(before)
    }
    const variables = system.variablesOf(state) as never
    return properties.filter((property) => isSafety(property) && !property.holds(variables)).map(({ name }) => name)
  }

  const joinAfter = (id: number): string[] => [`Join(${id + 1}, ${id})`, `Notify(${id + 1})`, `Stabilize(${id})`]

  it('exchanges a live successor for a dead one as published', () => {
    const actions = ['Fail(1)', 'Update(5)', 'Stabilize(5)']
    expect(violatedAfter(chord.published, actions)).toEqual(['every member has a live successor'])
  })

  it('splits a ring of two as published', () => {
    const ringOfTwo = ['Fail(1)', 'Update(5)', 'Reconcile(5)', 'Reconcile(3)']
    const actions = [...ringOfTwo, ...joinAfter(3), 'Fail(4)', 'Stabilize(5)']
    expect(violatedAfter(chord.published, actions)).toEqual(['there is at most one ring'])
  })

  it('falls out of order without the fix, even if the base is stable', () => {
    const actions = [...[1, 3, 5].flatMap(joinAfter), 'Fail(2)', 'Fail(4)', 'Fail(6)']
    expect(violatedAfter(chord.published, actions)).toEqual(['a ring is in order'])
    expect(violatedAfter(chord.fixed, actions)).toEqual([])
  })

  it('is proved with the fix, including liveness', () => {
    expect(exhaustMachine(chord.fixed).properties.map(({ verdict }) => verdict)).toEqual(Array(5).fill('valid'))
  })
})

it("proves BookKeeper's fix for three bookies, one reader and one entry", () => {
  const { protocol, properties } = bookkeeper.fixed
  const config = { ...protocol.definition.configs.general, bookies: 3, readers: 1, entries: 1 }
  const { verdicts } = runSymbolic(protocol, properties, { system: { config } })
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(['valid', 'valid'])
})

describe('BookKeeper, when an add reaches an unfenced bookie after the ledger is closed', () => {
  const lateAdd = (suite: Suite): Script =>
    new Script(suite)
      .invoke('client1', 'writer')
      .roundTrip('add', 'writer', 'bookie2')
      .timeout('reader1', 'takeOver')
      .roundTrip('get', 'reader1', 'metadata')
      .roundTrip('swap', 'reader1', 'metadata')
      .roundTrip('fence', 'reader1', ['bookie1', 'bookie2'])
      .roundTrip('read', 'reader1', ['bookie1', 'bookie3'])
      .deliver('swap', 'reader1', 'metadata')
      .roundTrip('add', 'writer', 'bookie3')

  it('loses a confirmed entry as published', () => {
    expect(lateAdd(bookkeeper.published).violated()).toEqual(['a closed ledger has every confirmed entry'])
  })

  it('stops the writer with the fix', () => {
    const script = lateAdd(bookkeeper.fixed)
    expect(script.violated()).toEqual([])
    expect(script.stateOf<{ status: string }>('writer').status).toBe('stopped')
  })
})

describe('EPaxos, when a replica with an old vote makes a promise and then recovers the instance', () => {
  const twoRecoveries = (suite: Suite): Script =>
    new Script(suite)
      .invoke('client1', 'replica1')
      .invoke('client2', 'replica2')
      // Only replica1 accepts its command with a dependency on the other one.
      .roundTrip('preAccept', 'replica1', 'replica2')
      // replica3 commits it without that dependency.
      .deliver('preAccept', 'replica1', 'replica3')
      .timeout('replica3', 'replica1.1')
      .roundTrip('prepare', 'replica3', 'replica2')
      .roundTrip('accept', 'replica3', 'replica2')
      // After this promise, the vote of replica1 looks as recent as that of replica2.
      .deliver('prepare', 'replica3', 'replica1')
      .timeout('replica1', 'replica1.1')
      .roundTrip('prepare', 'replica1', 'replica2')
      .roundTrip('accept', 'replica1', 'replica2')

  it('commits two values as published', () => {
    expect(twoRecoveries(epaxos.published).violated()).toEqual(['replicas commit the same value in an instance'])
  })

  it('commits and executes one value with the fix', () => {
    const script = twoRecoveries(epaxos.fixed)
    expect(script.violated()).toEqual([])
    for (const id of replicas(1, 3))
      expect([...script.stateOf<{ executed: Iterable<string> }>(id).executed]).toEqual(['replica1.1'])
  })
})

describe('Zyzzyva, when the twins hide a certificate in one view change and show it in the next', () => {
  const hiddenCertificate = (suite: Suite): Script =>
    new Script(suite)
      // View 0: one twin orders a and receives its certificate, while the other orders b.
      .deliver('request', 'caller1', replicas(1, 3))
      .deliver('order', 'replica1', replicas(2, 3))
      .deliver('response', replicas(1, 2, 3), 'caller1')
      .timeout('caller1', 'slowPath')
      .deliver('commit', 'caller1', 'replica1')
      .deliver('request', 'caller2', 'replica5')
      .deliver('order', 'replica5', 'replica4')
      // View 1 hears from the twin without the certificate, and b completes.
      .timeout('replica2', 'suspect')
      .timeout('replica4', 'suspect')
      .deliver('accuse', 'replica4', 'replica2')
      .roundTrip('viewChange', 'replica2', replicas(4, 5))
      .deliver('newView', 'replica2', replicas(1, 3, 4))
      .deliver('response', replicas(1, 2, 3, 4), 'caller2')
      // View 2 hears from the twin with the certificate.
      .timeout('replica3', 'suspect')
      .timeout('replica4', 'suspect')
      .deliver('accuse', 'replica4', 'replica3')
      .roundTrip('viewChange', 'replica3', replicas(1, 4))
      .deliver('newView', 'replica3', replicas(1, 2, 4))
      .deliver('response', replicas(1, 2, 3, 4), 'caller1')

  const completed = (script: Script, caller: string) => script.stateOf<{ completed: string | null }>(caller).completed

  it('completes both requests in the first position as published', () => {
    expect(hiddenCertificate(zyzzyva.published).violated()).toEqual(['completed requests agree on the history'])
  })

  it('completes one after the other with the fix', () => {
    const script = hiddenCertificate(zyzzyva.fixed)
    expect(script.violated()).toEqual([])
    expect([completed(script, 'caller2'), completed(script, 'caller1')]).toEqual(['b', 'ba'])
  })
})

// A smoke test: so few runs would probably miss the published errors too.
describe('random runs', () => {
  it.each([
    ['BookKeeper', bookkeeper.fixed, 'general'],
    ['EPaxos', epaxos.fixed, 'general'],
    ['Zyzzyva', zyzzyva.fixed, 'general-twin'],
  ] as const)('of the fixed %s violate nothing, and reach every sometimes', (_, suite: Suite, config) => {
    const { found, reached } = sample(suite, { config, runs: 200 })
    expect([...found.keys()]).toEqual([])
    expect([...reached]).toEqual(suite.properties.filter(isReachability).map(({ name }) => name))
  })
})
