/** Programs with processes that must not type-check, and some that must. Checked by tsc; never run. */
import { type Func, type MachineView, oneOf, type Steps, variables } from '../index.js'

const { machine, sequence } = variables((_: { isCareful: boolean }) => ({ n: oneOf(0, 1), mode: oneOf('on', 'off') }))

const block: Steps<typeof machine, { seen: number }> = [{ Add: ({ seen }) => ({ seen: seen + 1, mode: 'on' }) }]

const worker = sequence({
  for: ['a', 'b'],
  locals: { seen: 0 },
  faults: { Crash: ({ at, self }) => at.get(self) === 'Wait' && { goto: 'Read' } },
  steps: {
    Read: ({ n }) => ({ seen: n }),
    Switch: () => ({ mode: 'off', goto: 'Wait' }),
    Wait: ({ at }) => at.get('b') === 'done' && [{}, { goto: 'start' }],
    Shared: block,
    Mapped: [0, 1].map((i) => ({ Test: ({ n }) => n === i && { mode: 'on' } })),
    Inline: [{ Inner: ({ seen }) => ({ seen: seen + 1, goto: 'Inner' }) }],
  },
})
const solo = sequence({ steps: { Only: ({ at }) => at.of(worker, 'a') === 'Shared' && {} } })

const typed = machine({
  name: 'typed',
  configs: { only: { isCareful: true } },
  init: () => ({ n: 0, mode: 'on' }),
  constraint:
    () =>
    ({ n }) =>
      n < 1,
  processes: ({ isCareful }) => ({
    worker,
    solo,
    counter: sequence({
      for: [1, 2],
      locals: (self) => [{ next: self + 1 }, { next: 0 }],
      steps: {
        Wait: ({ at, next }) => (!isCareful || at.of(solo) === 'done') && { next: next + 1 },
        Follow: ({ at }) => at.get<'Only'>('solo') === 'Only' && {},
      },
    }),
  }),
})

export const constrainedByLocal = machine({
  name: 'constrained',
  configs: { only: { isCareful: true } },
  init: () => ({ n: 0, mode: 'on' }),
  processes: ({ isCareful }) => ({ worker: isCareful ? worker : worker }),
  constraint:
    () =>
    ({ seen }) =>
      seen.get('a') < 3,
})

const isAnyDone = <Id, Label>(at: Func<Id, Label>): boolean => at.keys.some((id) => at.get(id) === 'done')

export const inProperties = ({ at, seen, next }: MachineView<typeof typed>): unknown[] => [
  at.get('a') === 'Read' && at.get('solo') === 'done' && at.get(1) === 'Follow' && seen.get('b') > next.get(2),
  // @ts-expect-error a misspelt label
  at.get('a') === 'Raed',
  // @ts-expect-error the label of another process
  at.get('solo') === 'Read',
  // @ts-expect-error the label of another process, for each id of a sequence
  ([1, 2] as const).some((id) => at.get(id) === 'Switch'),
  at.get('a') === 'Wait' && at.get(1) === 'Wait' && at.keys.some((id) => at.get(id) === 'Only'),
  isAnyDone(at),
  // @ts-expect-error a label inside a block
  at.get('a') === 'Inner',
  // @ts-expect-error an unknown id
  at.get('c'),
  // @ts-expect-error the local of another process
  seen.get('solo'),
]

export const inSteps = sequence({
  for: ['x', 'y'],
  locals: { seen: 0 },
  steps: {
    // @ts-expect-error a misspelt label after goto
    Jump: () => ({ goto: 'Jmup' }),
    // @ts-expect-error the type of a local
    Assign: () => ({ seen: 'many' }),
    // @ts-expect-error a value outside the domain
    Outside: () => ({ mode: 'of' }),
    // @ts-expect-error a misspelt local
    Read: ({ sen }) => ({ seen: sen }),
    // @ts-expect-error a misspelt id
    OwnId: ({ at }) => at.get('z') === 'Jump' && {},
    // @ts-expect-error a misspelt label of the same kind of process
    OwnLabel: ({ at }) => at.get('y') === 'Jmup' && {},
    // @ts-expect-error the id of another kind of process
    OtherId: ({ at }) => at.of(worker, 'x') === 'Read' && {},
    // @ts-expect-error a label that the other process does not have
    OtherLabel: ({ at }) => at.of(solo) === 'Read' && {},
    // @ts-expect-error that sequence has several processes
    NoId: ({ at }) => at.of(worker) === 'Read' && {},
  },
})

export const withPairs = machine({
  name: 'pairs',
  configs: { only: { isCareful: true } },
  init: () => ({ n: 0, mode: 'on' }),
  processes: () => ({
    sender: sequence({ for: ['a', 'b'].map((id) => ['sender', id] as const), steps: { Send: () => ({}) } }),
    receiver: sequence({ for: ['a', 'b'].map((id) => ['receiver', id] as const), steps: { Receive: () => ({}) } }),
  }),
})
export const ofPairs = ({ at }: MachineView<typeof withPairs>): unknown[] => [
  at.get(['sender', 'a']) === 'Send',
  // @ts-expect-error the label of another process
  at.get(['sender', 'a']) === 'Receive',
]

sequence({
  locals: { seen: 0 },
  mayWait: { Read: true, Test: ({ seen, mode }) => seen > 0 && mode === 'off' },
  steps: { Read: ({ n }) => ({ seen: n }), Test: ({ seen }) => seen > 0 && {} },
})
// @ts-expect-error a misspelt label in mayWait
sequence({ mayWait: { Raed: true }, steps: { Read: () => ({}) } })
// @ts-expect-error a function of mayWait that returns no boolean
sequence({ mayWait: { Read: ({ n }) => n }, steps: { Read: () => ({}) } })
// @ts-expect-error a misspelt local beside a correct one
sequence({ locals: { seen: 0, sent: 0 }, steps: { Read: ({ n }) => ({ seen: n, snet: 1 }) } })
// @ts-expect-error a local that is not declared
sequence({ steps: { Read: () => ({ seen: 1 }) } })
// @ts-expect-error a misspelt local in a block
sequence({ locals: { seen: 0 }, steps: { Block: [{ Read: ({ n }) => n > 0 && [{ n, sen: 1 }] }] } })
// @ts-expect-error a misspelt variable in a fault
sequence({ faults: { Crash: () => ({ n: 0, mdoe: 'off' }) }, steps: { Read: () => ({}) } })
// @ts-expect-error the block needs a local that the process does not have
sequence({ steps: { Shared: block } })
