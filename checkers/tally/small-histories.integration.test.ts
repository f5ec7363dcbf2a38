/** Compares the checkers of sets, counters, banks, deliveries and convergence with independent oracles on all small histories. */
import { describe, expect, test } from 'vitest'
import { convergenceCheckers as convergence } from '../convergence/index.js'
import { deliveryCheckers as delivery } from '../delivery/index.js'
import { withoutDoubts } from '../doubts/index.js'
import type { Value } from '../history/index.js'
import type { HistoryChecker } from '../verdict.js'
import type { TallyEvidence } from './findings.js'
import {
  atLeastOnceOracle,
  atMostOnceOracle,
  exactlyOnceOracle,
  forEachReceiver,
  forNodesAndClients,
  gapOracle,
  orderOracle,
} from './testing/delivery-oracles.js'
import {
  type Answer,
  type Ending,
  type Oracle,
  type SmallCall,
  type SmallScope,
  smallHistories,
} from './testing/small-operations.js'
import {
  absence,
  agreement,
  bankOracle,
  convergenceOracle,
  counterOracle,
  eventualCounterOracle,
  finalBalancesOracle,
  markedBankOracle,
  setFullOracle,
  setOracle,
  survival,
} from './testing/state-oracles.js'

const ANY: readonly Ending[] = ['ok', 'fail', 'info', 'pending']

const updates = (f: string, inputs: readonly Value[], endings: readonly Ending[] = ['ok']): SmallCall[] =>
  inputs.flatMap((input) => endings.map((ending) => ({ f, input, output: input, ending })))

const reads = (f: string, outputs: readonly Value[], failures: readonly Ending[] = []): SmallCall[] => [
  ...outputs.map((output): SmallCall => ({ f, input: null, output, ending: 'ok' })),
  ...failures.map((ending) => ({ f, input: null, output: null, ending })),
]

const atNodes = (calls: readonly SmallCall[]): SmallCall[] =>
  ['n1', 'n2'].flatMap((node) => calls.map((call) => ({ ...call, node })))
const onKeys = (calls: readonly SmallCall[]): SmallCall[] =>
  ['x', 'y'].flatMap((key) => calls.map((call) => ({ ...call, key })))
const marked = (calls: readonly SmallCall[]): SmallCall[] => calls.map((call) => ({ ...call, final: true }))
const scope = (prefix: readonly SmallCall[], ...calls: (readonly SmallCall[])[]): SmallScope => ({
  prefix,
  alphabet: calls.flat(),
  size: 3,
})

const sets = scope([], updates('add', [1], ANY), reads('read', [[], [1], [1, 1]], ['info']))
const setsWithMarks = scope(
  updates('add', [1]),
  updates('add', [2], ['ok', 'info']),
  reads('read', [[], [1], [1, 2]]),
  marked(reads('read', [[1]])),
)
const keyedSets = scope([], onKeys([...updates('add', [1]), ...reads('read', [[], [1]])]))
const nodeSets = scope(
  updates('add', [1]),
  updates('add', [2]),
  marked(atNodes(reads('read', [[1], [1, 2]], ['info']))),
)
const counters = scope([], updates('add', [2], ANY), updates('add', [-1]), reads('read', [0, 1, 2]))
const keyedCounters = scope([], onKeys([...updates('add', [1]), ...reads('read', [0, 1])]))
const nodeCounters = (mark: typeof marked): SmallScope =>
  scope(
    updates('add', [1]),
    updates('add', [2], ['ok', 'info']),
    mark(atNodes(reads('read', [1, 3]))),
    mark(atNodes(reads('read', [], ['info']))).slice(1),
  )
const keyedNodeCounters = scope(
  onKeys(updates('add', [1])).slice(0, 1),
  onKeys(updates('add', [1])).slice(1),
  onKeys(atNodes(reads('read', [0, 1]))).slice(0, 6),
)
const transfer = { from: 'a', to: 'b', amount: 1 }
const banks = scope(
  updates('transfer', [transfer], ['fail']),
  updates('transfer', [transfer], ['ok', 'info']),
  reads('read', [{ a: 1, b: 1 }, { a: 2 }, { b: 1 }, { a: 3, b: -1 }]),
)
const bankReads = reads('read', [
  { a: 5, b: 0 },
  { a: 4, b: 1 },
])
const markedBanks = scope(bankReads, marked(bankReads), updates('transfer', [transfer], ['ok', 'info', 'fail']))
const finalBanks = scope(
  reads('read', [{ a: 5, b: 0 }]),
  updates('transfer', [transfer], ['ok', 'info']),
  marked(
    atNodes(
      reads(
        'read',
        [
          { a: 5, b: 0 },
          { a: 4, b: 1 },
        ],
        ['info'],
      ),
    ),
  ).slice(1),
)

const resentMessages = scope(
  [],
  updates('enqueue', [1], ANY),
  reads('dequeue', [null, 1], ['info']),
  reads('drain', [[1, 1]]),
)
const drainedMessages = scope(
  updates('enqueue', [1]),
  updates('enqueue', [2]),
  reads('dequeue', [1], ['info']),
  reads('drain', [[], [1, 2]], ['fail', 'info']),
)
const keyedMessages = scope(onKeys(updates('enqueue', [1])), onKeys(reads('dequeue', [1, null], ['info'])))
const subscribers = scope(
  updates('enqueue', [1, 2]),
  atNodes([...reads('dequeue', [null, 2], ['info']), ...reads('drain', [[1, 2]])]),
)
const redeliveries = scope(
  updates('enqueue', [1, 2, 3]),
  reads('dequeue', [1, 2, 3]),
  reads('drain', [
    [1, 2],
    [2, 1],
    [3, 1],
    [2, 3],
    [1, 3, 2],
  ]),
)
const unseenDeliveries = scope(
  updates('enqueue', [1, 2, 3]),
  reads('dequeue', [1, 2], ['info', 'fail']),
  reads('drain', [[3, 1, 2]], ['info']),
)
const brokers = scope(updates('enqueue', [1, 2]), atNodes([...reads('dequeue', [1, 2]), ...reads('drain', [[1, 2]])]))
const overlappingSends = (last: readonly SmallCall[]): SmallScope => ({
  alphabet: [...updates('enqueue', [1], ['ok', 'info']), ...updates('enqueue', [2]), ...last],
  size: 3,
})

const unmarked = (calls: readonly SmallCall[]): SmallCall[] => [...calls]
const replicaSets = (mark: typeof marked): SmallScope =>
  scope(
    updates('add', [1]),
    updates('add', [1], ['ok', 'info']),
    updates('remove', [1], ['ok', 'info']),
    mark(atNodes(reads('read', [[], [1]]))),
  )
const removedSets = scope(
  [...updates('add', [1]), ...updates('remove', [1])],
  updates('add', [1], ['ok', 'info', 'fail']),
  marked(atNodes(reads('read', [[], [1]]))),
)
/** A third node takes a write, or answers a read that is not marked. */
const thirdReplica = scope(
  updates('add', [1]),
  [...updates('add', [1]), ...reads('read', [[]])].map((call) => ({ ...call, node: 'n3' })),
  marked([...atNodes(reads('read', [[1]])), { ...reads('read', [[]])[0]!, node: 'n3' }]),
)
const replicaRegisters = scope(
  updates('write', [1]),
  updates('write', [2], ANY),
  marked(atNodes(reads('read', [1, 2]))),
)
/** The key `x` is written and read at `n1`, and then anything may happen to either key. */
const keyedRegisters = (mark: typeof marked): SmallScope => {
  const [writes, answers] = [onKeys(updates('write', [1])), mark(onKeys(atNodes(reads('read', [1, null]))))]
  return scope([writes[0]!, answers[0]!], writes.slice(1), answers.slice(2))
}

type Comparison = readonly [title: string, checker: HistoryChecker<TallyEvidence>, oracle: Oracle, scope: SmallScope]

const each = { receivers: 'each-node' } as const
const [agree, lost, resurrected] = [
  convergence['replicas-agree'](),
  convergence['no-lost-updates'](),
  convergence['no-resurrections'](),
]

const COMPARISONS: readonly Comparison[] = [
  ['set', delivery.set(), setOracle, sets],
  ['set with keys', delivery.set(), setOracle, keyedSets],
  ['set-full', delivery['set-full'](), setFullOracle(false), sets],
  ['set-full with marks', delivery['set-full'](), setFullOracle(false), setsWithMarks],
  ['linearizable set-full with keys', delivery['set-full']({ linearizable: true }), setFullOracle(true), keyedSets],
  ['set at nodes', delivery.set(), setOracle, nodeSets],
  ['set-full at nodes', delivery['set-full'](), setFullOracle(false), nodeSets],
  ['counter', delivery.counter(), counterOracle, counters],
  ['counter with keys', delivery.counter(), counterOracle, keyedCounters],
  ['pn-counter', delivery['pn-counter'](), eventualCounterOracle, nodeCounters(unmarked)],
  ['pn-counter with marks', delivery['pn-counter'](), eventualCounterOracle, nodeCounters(marked)],
  ['pn-counter with keys', delivery['pn-counter'](), eventualCounterOracle, keyedNodeCounters],
  ['bank with final balances', delivery.bank({ finalBalances: true }), finalBalancesOracle, finalBanks],
  ['bank with marked reads', delivery.bank(), markedBankOracle, markedBanks],
  ['bank', delivery.bank(), bankOracle(), banks],
  ['bank with a total', delivery.bank({ total: 2 }), bankOracle(2), banks],
  ['queue', delivery.queue(), atMostOnceOracle, resentMessages],
  ['total-queue', delivery['total-queue'](), atLeastOnceOracle, resentMessages],
  ['total-queue with drains', delivery['total-queue'](), atLeastOnceOracle, drainedMessages],
  ['at-most-once', delivery['at-most-once'](), atMostOnceOracle, resentMessages],
  ['at-least-once', delivery['at-least-once'](), atLeastOnceOracle, resentMessages],
  ['at-least-once with drains', delivery['at-least-once'](), atLeastOnceOracle, drainedMessages],
  ['exactly-once with keys', delivery['exactly-once'](), exactlyOnceOracle, keyedMessages],
  ['exactly-once for each receiver', delivery['exactly-once'](each), forEachReceiver(exactlyOnceOracle), subscribers],
  [
    'exactly-once for nodes or clients',
    delivery['exactly-once']({ receivers: 'each' }),
    forNodesAndClients(exactlyOnceOracle),
    brokers,
  ],
  ['ordered-delivery with unknown outcomes', delivery['ordered-delivery'](), orderOracle, unseenDeliveries],
  ['ordered-delivery with redeliveries', delivery['ordered-delivery'](), orderOracle, redeliveries],
  [
    'ordered-delivery with overlapping sends',
    delivery['ordered-delivery'](),
    orderOracle,
    overlappingSends(
      reads('drain', [
        [1, 2],
        [2, 1],
      ]),
    ),
  ],
  [
    'no-gaps',
    delivery['no-gaps'](),
    gapOracle,
    scope(updates('enqueue', [1, 2, 3]), reads('dequeue', [1, 2, 3], ['info', 'fail'])),
  ],
  ['replicas-agree on a set', agree, convergenceOracle(agreement), replicaSets(unmarked)],
  ['replicas-agree on a register', agree, convergenceOracle(agreement), replicaRegisters],
  ['replicas-agree with keys', agree, convergenceOracle(agreement), keyedRegisters(marked)],
  ['replicas-agree with a third node', agree, convergenceOracle(agreement), thirdReplica],
  ['no-lost-updates on a set', lost, convergenceOracle(survival), replicaSets(marked)],
  ['no-lost-updates on a register', lost, convergenceOracle(survival), replicaRegisters],
  ['no-lost-updates with keys', lost, convergenceOracle(survival), keyedRegisters(unmarked)],
  ['no-resurrections', resurrected, convergenceOracle(absence), removedSets],
]

const ALLOWED: Readonly<Record<Answer, readonly string[]>> = {
  holds: ['valid'],
  trivial: ['valid', 'vacuous'],
  undecided: ['unknown', 'vacuous'],
  violated: ['invalid'],
}

function compare([, given, oracle]: Comparison, histories: SmallScope): void {
  // The doubts concern missing results and the fields of files, which these histories do not have.
  const checker = withoutDoubts(given)
  const outcomes = new Set<string>()
  for (const { operations, events } of smallHistories(histories)) {
    const sent = operations.filter(({ f }) => f === 'enqueue').map(({ input }) => input)
    if (oracle === orderOracle && new Set(sent).size < sent.length) continue
    const result = checker.check(events)
    const outcome = result.verdict === 'valid' && result.vacuous !== undefined ? 'vacuous' : result.verdict
    const words = result.verdict === 'invalid' ? [result.reason, ...checker.explain!(result.evidence!)].join(' ') : ''
    const allowed = ALLOWED[oracle(operations)]
    if (!allowed.includes(outcome) || /undefined|NaN|\[object/.test(words))
      expect.fail(
        `expected ${allowed.join(' or ')}, got ${outcome} ${words}\n${operations.map((each) => JSON.stringify(each)).join('\n')}`,
      )
    outcomes.add(outcome)
  }
  expect([...outcomes], 'the scope has valid and invalid histories').toEqual(
    expect.arrayContaining(['valid', 'invalid']),
  )
}

describe.each(COMPARISONS)('%s agrees with its definition', (...comparison) => {
  const [, , , histories] = comparison
  test('on all histories with up to three further operations', () => compare(comparison, histories))
  test('and with four', { tags: ['long'] }, () => compare(comparison, { ...histories, size: 4 }))
})
