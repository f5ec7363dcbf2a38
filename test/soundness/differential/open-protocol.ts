/**
 * Small protocols with open workloads. Their options go to different nodes, so that a fault can block one and leave another. One
 * option starts an endless exchange, which only another ends, and one needs more timeouts than the bound may allow.
 */
import { Record } from 'immutable'
import seedrandom from 'seedrandom'
import { type AnyProtocol, type AnyView, type Faults, type OpId, vocabulary } from '../../../kernel/index.js'
import {
  type AnyProperty,
  always,
  eventually,
  eventuallyAlways,
  finallyHolds,
  leadsTo,
  sometimes,
} from '../../../properties/kinds/index.js'
import { erased } from '../../protocols/minimal.js'

type Operation = { f: 'read' | 'spin' | 'stop' | 'wait' } | { f: 'write'; value: number }

const { role, next, send, setTimer, complete, protocol } = vocabulary<{
  role: 'primary' | 'cache'
  message: { type: 'copy'; id: OpId; value: number } | { type: 'ping' }
  timer: { type: 'wait'; id: OpId; left: number }
  operation: Operation
}>()

const Primary = Record({ isSpinning: false, parity: 0 })
const Cache = Record({ value: 0 })

const primary = role({
  init: () => Primary(),
  invoke: {
    write: (state, { id, value }) => next(state, send('cache', { type: 'copy', id, value })),
    spin: (state, { id }) =>
      next(
        state.set('isSpinning', true),
        complete(id),
        ...(state.isSpinning ? [] : [send('primary', { type: 'ping' })]),
      ),
    stop: (state, { id }) => next(Primary(), complete(id, state.isSpinning)),
  },
  receive: {
    ping: (state) =>
      state.isSpinning ? next(state.set('parity', 1 - state.parity), send('primary', { type: 'ping' })) : next(state),
  },
})

const cache = role({
  reliable: true,
  init: () => Cache(),
  invoke: {
    read: (state, { id }) => next(state, complete(id, state.value)),
    wait: (state, { id }) => next(state, setTimer({ type: 'wait', id, left: 1 })),
  },
  receive: { copy: (state, { id, value }) => next(state.set('value', value), complete(id)) },
  timeout: {
    wait: (state, { id, left }) => next(state, left === 0 ? complete(id) : setTimer({ type: 'wait', id, left: 0 })),
  },
})

type Entry = Operation | { readonly anyOf: readonly Operation[] }
export type OpenWorkload = readonly (readonly Entry[])[]

export interface OpenScenario {
  readonly workload: OpenWorkload
  readonly faults?: Faults
  readonly bounds?: { readonly timeout?: number; readonly giveUp?: number }
}

export const protocolWith = ({ workload, faults = {}, bounds = {} }: OpenScenario): AnyProtocol =>
  erased(
    protocol({
      name: 'open',
      roles: { primary, cache },
      cluster: () => ({ primary: 1, cache: 1 }),
      configs: { only: {} },
      workload: () => workload,
      faults,
      bounds,
    }),
  )

const OPERATIONS: readonly Operation[] = [
  { f: 'read' },
  { f: 'write', value: 1 },
  { f: 'write', value: 2 },
  { f: 'spin' },
  { f: 'stop' },
  { f: 'wait' },
]
const FAULTS: readonly Faults[] = [
  {},
  { crash: 1, restart: 0 },
  { crash: 1, restart: 1 },
  { pause: 1 },
  { pause: 1, resume: 0 },
  { loss: 1 },
]

/** Consecutive seeds take the faults in turn. Two of the entries have two options each. */
export function randomScenario(seed: number): OpenScenario {
  const random = seedrandom.alea(`open ${seed}`)
  const pick = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!
  const any = (): Entry => {
    const first = pick(OPERATIONS)
    return { anyOf: [first, pick(OPERATIONS.filter((each) => each !== first))] }
  }
  return {
    workload: pick<OpenWorkload>([[[any(), any()]], [[any()], [any()]], [[pick(OPERATIONS), any()], [any()]]]),
    faults: FAULTS[seed % FAULTS.length]!,
    bounds: pick([{}, {}, { timeout: 1 }, { giveUp: 1 }]),
  }
}

const productOf = <T>(lists: readonly (readonly T[])[]): T[][] =>
  lists.reduce<T[][]>((all, list) => all.flatMap((earlier) => list.map((each) => [...earlier, each])), [[]])

export const listedWorkloadsOf = (workload: OpenWorkload): Operation[][][] =>
  productOf(workload.map((entries) => productOf(entries.map((entry) => ('anyOf' in entry ? entry.anyOf : [entry])))))

const isSpinning = ({ nodes }: AnyView): boolean => (nodes.primary![0] as ReturnType<typeof Primary>).isSpinning
const cachedValue = ({ nodes }: AnyView): number => (nodes.cache![0] as ReturnType<typeof Cache>).value

/** Properties of each kind, for a workload with this many entries. */
export function propertiesFor(entries: number): AnyProperty[] {
  const haveEnded = ({ history }: AnyView): boolean => history.length === 2 * entries
  const fairness = { weak: ['deliver', 'timeout', 'restart', 'resume'], strong: ['invoke'] } as const
  return [
    always<AnyView>('never reads 1', ({ history }) => !history.some(({ f, value }) => f === 'read' && value === 1)),
    always<AnyView>('never spins with a value', (view) => !isSpinning(view) || cachedValue(view) === 0),
    sometimes<AnyView>('stops a spin', ({ history }) => history.some(({ f, value }) => f === 'stop' && value === true)),
    finallyHolds<AnyView>('finally all have ended', haveEnded),
    finallyHolds<AnyView>('finally not 2', (view) => cachedValue(view) !== 2),
    eventually<AnyView>('eventually all have ended', haveEnded),
    eventually<AnyView>('all end if nodes recover', haveEnded, { fairness }),
    leadsTo<AnyView>('a spin ends', isSpinning, (view) => !isSpinning(view)),
    eventuallyAlways<AnyView>('stays below 2', (view) => cachedValue(view) < 2),
  ] as AnyProperty[]
}
