/** Small models whose steps are costly in one way each, and which are ordinary at small sizes. */
import { List, Range, Record } from 'immutable'
import { type AnyProtocol, vocabulary } from '../../kernel/index.js'
import { anyValue, choose, range, variables } from '../../kernel/machine/index.js'
import { protocolOf } from '../../kernel/machine-adapter/internal.js'

const words = vocabulary<{ role: 'writer'; message: { type: 'note'; body: unknown }; timer: 'again' }>()
const { role, next, send, setTimer, protocol } = words

const Writer = Record({ steps: 0, log: List<number>(), text: '' })
export type WriterState = ReturnType<typeof Writer>
export type WriterView = { readonly nodes: { readonly writer: readonly WriterState[] } }

export interface WriterStep {
  readonly state: WriterState
  /** The bodies of messages, which the writer sends to itself and ignores. */
  readonly notes?: readonly unknown[]
}

/** One node whose timer fires again and again. Each time, it takes one of the given steps. */
export function writerOf(stepsFrom: (state: WriterState) => readonly WriterStep[], timeout = Infinity): AnyProtocol {
  const transitionOf = ({ state, notes = [] }: WriterStep) =>
    next(state, setTimer('again'), ...notes.map((body) => send('writer', { type: 'note', body })))
  const again = (state: WriterState) => {
    const steps = stepsFrom(state.set('steps', state.steps + 1))
    return words.choose(Object.fromEntries(steps.map((step, i) => [`step ${i}`, transitionOf(step)])))
  }
  const sends = stepsFrom(Writer())[0]!.notes !== undefined
  const writer = role({
    init: () => next(Writer(), setTimer('again')),
    timeout: { again },
    ...(sends && { receive: { note: (state: WriterState) => next(state) } }),
  })
  return protocol({
    name: 'writer',
    roles: { writer },
    cluster: () => ({ writer: 1 }),
    configs: { only: {} },
    workload: () => [],
    ...(timeout < Infinity && { bounds: { timeout } }),
  } as never)
}

/** Each step appends this many copies of one of the values. */
export const loggingWriter = (entries: number, values: readonly number[] = [0, 1], timeout = Infinity): AnyProtocol =>
  writerOf(
    (state) =>
      values.map((value) => ({ state: state.set('log', state.log.concat(Range(0, entries).map(() => value))) })),
    timeout,
  )

export const loggingMachine = (values: readonly number[]): AnyProtocol =>
  protocolOf(
    variables(() => ({ log: anyValue<List<number>>() })).machine({
      name: 'logging',
      configs: { only: {} },
      init: () => ({ log: List() }),
      actions: () => ({ Append: ({ log }) => ({ log: log.push(choose('value', values)) }) }),
    }),
  )

const counting = variables(() => ({ count: anyValue<number>(), isOpen: anyValue<boolean>() }))
const start = { name: 'counting', configs: { only: {} }, init: () => ({ count: 0, isOpen: false }) }

export const wideMachine = (outcomes: number): AnyProtocol =>
  protocolOf(
    counting.machine({
      ...start,
      actions: () => ({ Add: ({ count }) => range(1, outcomes).map((i) => ({ count: count + i })) }),
    }),
  )

/** Each step changes a small value to one of two others, beside a table that it leaves alone. With a `period`, the states repeat. */
export const tableWriter = (rows: number, period = Infinity): AnyProtocol =>
  writerOf((state) =>
    ['a', 'b'].map((letter) => ({
      state: state.merge({
        steps: state.steps % period,
        text: period < Infinity ? letter : (letter + state.text).slice(0, 40),
        log: Range(0, rows).toList(),
      }),
    })),
  )

/** All actions are enabled in every state, so a random step calls one of them and a guided step calls them all. */
export const busyMachine = (actions: number): AnyProtocol =>
  protocolOf(
    counting.machine({
      ...start,
      actions: () => ({
        Add: counting.forSome(range(1, actions), (i) => ({ count }) => ({ count: count + i })),
      }),
    }),
  )

/** Each action chooses, but reads only a variable that has two values, while another one never repeats. */
export const choosingMachine = (actions: number): AnyProtocol =>
  protocolOf(
    counting.machine({
      ...start,
      actions: () => ({
        Count: ({ count }) => ({ count: 2 * count + choose('bit', [0, 1]) }),
        Turn: counting.forSome(
          range(1, actions),
          () =>
            ({ isOpen }) =>
              choose('turns', [true, false]) && { isOpen: !isOpen },
        ),
      }),
    }),
  )

/** Only one action is ever enabled. The guards of the others read the given variable, of which only `count` changes. */
export const waitingMachine = (disabled: number, guard: 'count' | 'isOpen'): AnyProtocol =>
  protocolOf(
    counting.machine({
      ...start,
      actions: () => ({
        Count: ({ count }) => ({ count: count + 1 }),
        Wait: counting.forSome(range(1, disabled), (i) => (state) => state[guard] === -i && { count: 0 }),
      }),
    }),
  )
