/** Compares the derivation of mutants and the comparison of outcomes with brute force, on small random protocols. */

import { expect, test } from 'vitest'
import { drawValues } from '../../../kernel/draws/index.js'
import { type AnyProtocol, Choice, isQuiescent, System, Transition, viewOf, vocabulary } from '../../../kernel/index.js'
import { tries } from '../../../test/harness/thorough.js'
import { randomProtocols } from '../../../test/protocols/random.js'
import { Reference } from '../../../test/reference/implementation.js'
import { canonical } from '../../../test/reference/state.js'
import type { HandlerMutant } from './handler-mutant.js'
import { applyMutant, CallRecorder, compareOutcomes, distinctMutants, findOutcomes, mutantId } from './index.js'

const STATES_MAX = 120
const LIMITS = { states: 100_000, calls: 100_000 }
const HANDLERS = ['invoke.go', 'receive.x', 'receive.y', 'timeout.t', 'timeout.u', 'recover']
const EFFECTS = {
  'send x': (each) => each.message?.type === 'x',
  'send y': (each) => each.message?.type === 'y',
  'setTimer t': (each) => each.effect === 'set-timer' && each.timer === 't',
  'setTimer u': (each) => each.effect === 'set-timer' && each.timer === 'u',
  'cancelTimer t': (each) => each.effect === 'cancel-timer',
  complete: (each) => each.effect === 'ok',
  fail: (each) => each.effect === 'fail',
} satisfies Record<string, (effect: { effect: string; timer?: string; message?: { type: string } }) => boolean>

/** Every mutant that the vocabulary of the random protocols allows. */
const CANDIDATES = ['left', 'right'].flatMap((role): HandlerMutant[] => [
  { role, operator: 'volatile', field: 'kept' },
  ...['init', ...HANDLERS].flatMap((handler) =>
    Object.keys(EFFECTS).map((effect): HandlerMutant => ({ role, handler, operator: 'drop', effect })),
  ),
  ...HANDLERS.flatMap((handler): HandlerMutant[] => [
    { role, handler, operator: 'ignore' },
    { role, handler, operator: 'fail instead' },
    ...['n', 'kept', 'op'].map((field): HandlerMutant => ({ role, handler, operator: 'skip', field })),
  ]),
])

const { fail } = vocabulary()

type State = { get(field: string): unknown; set(field: string, value: unknown): State }
type Handler = (...args: unknown[]) => Transition<State> | Choice<State>

/** An implementation of the operators that shares no code with `applyMutant`. */
function mutateByHand(protocol: AnyProtocol, mutant: HandlerMutant): AnyProtocol {
  const role = { ...protocol.definition.roles[mutant.role]!.definition } as Record<string, unknown>
  if (mutant.operator === 'volatile') role.durable = []
  else {
    const [kind, type] = mutant.handler.split('.') as [string, string?]
    const table = role[kind] as Record<string, Handler>
    const handler = type === undefined ? (role[kind] as Handler) : table[type]!
    const mutated: Handler = (...args) => {
      const before = args[0] as State
      if (mutant.operator === 'ignore') return new Transition(before, [])
      const edit = ({ state, effects }: Transition<State>) =>
        mutant.operator === 'skip'
          ? new Transition(state.set(mutant.field, before.get(mutant.field)), effects)
          : new Transition(
              state,
              mutant.operator === 'drop'
                ? effects.filter((each) => !EFFECTS[mutant.effect as 'fail'](each as never))
                : effects.map((each) => (each.effect === 'ok' ? fail(each.operation) : each)),
            )
      const result = handler(...args)
      return 'options' in result ? new Choice(result.options.map(([label, each]) => [label, edit(each)])) : edit(result)
    }
    role[kind] = type === undefined ? mutated : { ...table, [type]: mutated }
  }
  const roles = { ...protocol.definition.roles, [mutant.role]: { definition: role as never } }
  return { ...protocol, definition: { ...protocol.definition, roles } }
}

/** The transitions of the reference semantics, or undefined if there are too many states. */
function graphOf(protocol: AnyProtocol): string | undefined {
  const reference = new Reference(protocol)
  const keyOf = (state: Reference['initial']) => canonical(state, protocol.definition.network?.order === 'fifo')
  const states = new Map([[keyOf(reference.initial), reference.initial]])
  const edges = new Set([keyOf(reference.initial)])
  for (const [key, state] of states) {
    if (states.size > STATES_MAX) return undefined
    for (const next of reference.successors(state)) {
      const to = keyOf(next)
      edges.add(key + to)
      if (!states.has(to)) states.set(to, next)
    }
  }
  return [...edges].sort().join('\n')
}

/** Each outcome with its distance from the start, by plain breadth-first search. */
function outcomesOf(protocol: AnyProtocol): Map<string, number> | undefined {
  const system = new System(protocol, { checkPurity: false })
  const queue = new Map([[system.initial.join(), { state: system.initial, steps: 0 }]])
  const outcomes = new Map<string, number>()
  for (const { state, steps } of queue.values()) {
    if (queue.size > 20 * STATES_MAX) return undefined
    if (isQuiescent(system, state)) {
      const { nodes, history } = viewOf(system, state)
      const clients = system.cluster.clients.map((_, c, { length }) =>
        history
          .filter(({ process, type }) => process % length === c && type !== 'invoke')
          .sort((a, b) => a.process - b.process),
      )
      const fields = Object.entries(nodes).map(([role, states]) =>
        (states as State[]).map((each) =>
          protocol.definition.roles[role]!.definition.reliable ? each : each.get('kept'),
        ),
      )
      const key = JSON.stringify([clients.flat().map(({ type, value }) => [type, value ?? null]), fields])
      if (!outcomes.has(key)) outcomes.set(key, steps)
    }
    const events: number[] = []
    system.enabled(state, events, events)
    for (const event of events)
      for (let i = 0; i < system.alternativeCount(state, event); i++) {
        const next = system.successor(state, event, i)
        if (!queue.has(next.join())) queue.set(next.join(), { state: next, steps: steps + 1 })
      }
  }
  return outcomes
}

function derive(protocol: AnyProtocol): HandlerMutant[] {
  const recorder = new CallRecorder(protocol)
  outcomesOf(recorder.protocol)
  return recorder.mutants(new System(protocol).cluster.budgets)
}

const smallProtocols = (count: number): AnyProtocol[] => {
  const found: AnyProtocol[] = []
  for (let seed = 0; found.length < count; seed++) {
    const [protocol] = drawValues(randomProtocols, { seed, count: 1 })
    const system = new System(protocol!)
    const { crash, loss, duplication, partition } = system.cluster.budgets
    if (crash + loss + duplication + partition <= 2 && graphOf(protocol!) !== undefined) found.push(protocol!)
  }
  return found
}
const protocols = smallProtocols(tries(10, 100))

test('a mutant is derived if it changes any transition, and changes the transitions as its id says', () => {
  let changing = 0
  for (const protocol of protocols) {
    const [original, derived] = [graphOf(protocol), derive(protocol).map(mutantId)]
    expect(CANDIDATES.map(mutantId)).toEqual(expect.arrayContaining(derived))
    for (const mutant of CANDIDATES) {
      const expected = graphOf(mutateByHand(protocol, mutant))
      if (expected !== original) changing++
      if (derived.includes(mutantId(mutant)))
        expect(graphOf(applyMutant(protocol, mutant)) === expected, mutantId(mutant)).toBe(true)
      else expect(expected === original, mutantId(mutant)).toBe(true)
    }
  }
  expect(changing).toBeGreaterThan(50)
})

test('outcomes are compared as by brute force, and the run that is shown is a shortest one', () => {
  const kinds = new Set<string>()
  for (const original of protocols) {
    const before = outcomesOf(original)!
    const { outcomes: known } = findOutcomes(original, {}, LIMITS)!
    expect(known).toHaveLength(before.size)
    for (const mutant of derive(original)) {
      const after = outcomesOf(mutateByHand(original, mutant))
      if (after === undefined) continue
      const distances = (own: typeof before, other: typeof before) =>
        [...own].filter(([key]) => !other.has(key)).map(([, steps]) => steps)
      const [added, lost] = [distances(after, before), distances(before, after)]
      const kind = added.length > 0 ? 'new' : lost.length > 0 ? 'fewer' : 'same'
      const found = compareOutcomes({ original, mutant: applyMutant(original, mutant) }, known, {}, LIMITS)
      expect(found.kind, mutantId(mutant)).toBe(kind)
      if ('trace' in found) expect(found.trace.steps).toHaveLength(Math.min(...(kind === 'new' ? added : lost)))
      kinds.add(kind)
    }
  }
  expect([...kinds].sort()).toEqual(['fewer', 'new', 'same'])
})

test('`fail instead` adds no `ignore` to a handler that only responds, which a list of accepted mutants would lack', () => {
  const at = { role: 'left', handler: 'receive.x' }
  const responding: HandlerMutant[] = [
    { ...at, operator: 'drop', effect: 'complete' },
    { ...at, operator: 'fail instead' },
    { ...at, operator: 'ignore' },
  ]
  const hasIgnore = (mutants: HandlerMutant[]) => distinctMutants(mutants).some(({ operator }) => operator === 'ignore')
  expect(hasIgnore(responding)).toBe(false)
  expect(hasIgnore([...responding, { ...at, operator: 'skip', field: 'n' }])).toBe(true)
})
