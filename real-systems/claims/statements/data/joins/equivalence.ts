/** Whether a plan returns the rows of the plain join, on small generated tables of orders (left) and customers (right). */
import * as fc from 'fast-check'
import { type Exhibit, type Experiment, forAll, type Table } from '../experiment.js'
import { keyText, overKeys, type RowKey, tablesOf } from '../keys.js'
import { sparkPartition } from '../placement/partitioners.js'
import {
  JOIN_TYPES,
  type Joined,
  type JoinSide,
  type JoinSides,
  type JoinType,
  plainJoin,
  type Row,
  sortMergeJoin,
} from './local.js'
import {
  broadcast,
  bucketed,
  concat,
  concatWs,
  followLeft,
  inPlace,
  type Plan,
  retried,
  type SaltedKey,
  salted,
  shuffle,
  zOrdered,
} from './plans.js'

interface Order extends Row {
  readonly day: number
  /** The value of `rand()` at the position of this row, as a whole number. */
  readonly random: number
}

export interface JoinCase extends JoinSides<Order> {
  readonly type: JoinType
  readonly tasks: number
  readonly salts: number
}

export function joinCases(types: readonly JoinType[], keys: fc.Arbitrary<RowKey>): fc.Arbitrary<JoinCase> {
  const row = { key: keys, node: fc.nat(3) }
  const smallCount = fc.integer({ min: 2, max: 4 })
  return fc
    .record({
      type: fc.constantFrom(...types),
      tasks: smallCount,
      salts: smallCount,
      left: tablesOf(fc.record({ ...row, day: fc.nat(3), random: fc.nat(11) })),
      right: tablesOf(fc.record(row)),
    })
    .map(({ left, right, ...rest }) => {
      const named = <T extends { node: number }>(rows: T[], prefix: string) =>
        rows.map((each, i) => ({ ...each, id: `${prefix}${i + 1}`, node: each.node % rest.tasks }))
      return { ...rest, left: named(left, 'o'), right: named(right, 'c') }
    })
}

interface Presentation {
  readonly orders: (input: JoinCase) => Table
  readonly taskName: (task: number) => string
}

const USUAL: Presentation = { orders: ({ left }) => inputTable('orders', left), taskName: (task) => String(task + 1) }

const sameRows = (types: readonly JoinType[], planOf: (input: JoinCase) => Plan, presentation = USUAL): Experiment =>
  overKeys((keys) =>
    forAll('same rows as the plain join', joinCases(types, keys), (input) =>
      difference(input, planOf(input), presentation),
    ),
  )

const joinedText = ([order, customer]: Joined): string => `(${order ?? 'NULL'}, ${customer ?? 'NULL'})`

/** Results are compared as multisets. */
function difference(input: JoinCase, plan: Plan, { orders, taskName }: Presentation): Exhibit | undefined {
  const outputs = plan.map((task) => sortMergeJoin(task, input.type))
  const [wanted, got] = [Map.groupBy(plainJoin(input, input.type), joinedText), Map.groupBy(outputs.flat(), joinedText)]
  const counts = [...new Set([...wanted.keys(), ...got.keys()])].map((row) => ({
    row,
    plain: wanted.get(row)?.length ?? 0,
    distributed: got.get(row)?.length ?? 0,
  }))
  const errors = counts.flatMap(({ row, plain, distributed }) =>
    plain === distributed
      ? []
      : [`${distributed < plain ? 'loses' : plain === 0 ? 'invents' : 'duplicates'} the row ${row}`],
  )
  if (errors.length === 0) return undefined
  const listed = (rows: readonly Row[]): string => rows.map(({ id, key }) => `${id} ${keyText(key)}`).join(', ')
  return {
    summary: `The ${input.type} join ${errors.join(' and ')}.`,
    tables: [
      orders(input),
      inputTable('customers', input.right),
      {
        title: 'what each task joins',
        columns: ['task', 'orders', 'customers', 'output'],
        rows: plan.map(({ left, right }, task) => [
          taskName(task),
          listed(left),
          listed(right),
          outputs[task]!.map(joinedText).join(', '),
        ]),
      },
      {
        title: 'result',
        columns: ['row', 'expected', 'got'],
        rows: counts.map(({ row, plain, distributed }) => [row, String(plain), String(distributed)]),
      },
    ],
  }
}

const inputTable = (title: string, rows: readonly Row[]): Table => ({
  title,
  columns: ['id', 'key'],
  rows: rows.map(({ id, key }) => [id, keyText(key)]),
})

export const broadcasting = (side: JoinSide, types: readonly JoinType[]): Experiment =>
  sameRows(types, (input) => broadcast(input, input.tasks, side))

/** These return no unmatched right row, so copies of the right side do no harm. */
const LEFT_DRIVEN: readonly JoinType[] = ['inner', 'left', 'semi', 'anti']

/** The right side gets `extraCopies` more salts than the left. */
const salting = (types: readonly JoinType[], extraCopies: number, saltedKey?: SaltedKey): Experiment =>
  sameRows(types, (input) =>
    shuffle(
      salted(input, input.salts + extraCopies, ({ random }) => random % input.salts, saltedKey),
      input.tasks,
    ),
  )

type Salting = (input: JoinCase) => (row: Order, position: number) => number

/** Spark seeds `rand()` per partition: a retry draws the same numbers, and hands them to rows in the order of arrival. */
const byRand: Salting =
  ({ left, salts }) =>
  (_, position) =>
    left[position]!.random % salts

const byId: Salting =
  ({ salts }) =>
  ({ id }) =>
    sparkPartition(id, salts)

const destination = ({ key }: Row, salt: number, tasks: number): string =>
  `salt ${salt}, to task ${sparkPartition(concat(key, salt), tasks) + 1}`

/** One map task salts the orders. It runs again after the first join task has finished, and reads what `reread` gives. */
const retrying = (saltOf: Salting, reread: (orders: readonly Order[]) => readonly Order[]): Experiment =>
  sameRows(
    ['inner', 'left'],
    (input) => {
      const attempt = (left: readonly Order[]): Plan =>
        shuffle(salted({ ...input, left }, input.salts, saltOf(input)), input.tasks)
      return retried(attempt(input.left), attempt(reread(input.left)), 1)
    },
    {
      orders: (input) => ({
        title: 'orders',
        columns: ['id', 'key', 'first attempt', 'retry'],
        rows: input.left.map((row) => [
          row.id,
          keyText(row.key),
          ...[input.left, reread(input.left)].map((read) =>
            destination(row, saltOf(input)(row, read.indexOf(row)), input.tasks),
          ),
        ]),
      }),
      taskName: (task) => `${task + 1}, ${task === 0 ? 'before' : 'after'} the retry`,
    },
  )

const bucketing = (types: readonly JoinType[], extraBuckets: number): Experiment =>
  sameRows(types, ({ left, right, tasks }) =>
    inPlace({ left: bucketed(left, tasks), right: bucketed(right, tasks + extraBuckets) }, tasks + extraBuckets),
  )

export const equivalenceExperiments = {
  shuffle: sameRows(JOIN_TYPES, (input) => shuffle(input, input.tasks)),
  'broadcast-right': broadcasting('right', LEFT_DRIVEN),
  'broadcast-left': broadcasting('left', ['inner', 'right']),
  'broadcast-preserved-side': broadcasting('left', ['left']),
  'broadcast-full-join': broadcasting('right', ['full']),
  salted: salting(LEFT_DRIVEN, 0),
  'salted-too-few-copies': salting(['inner'], -1),
  'salted-spare-copies': salting(LEFT_DRIVEN, 1),
  'salted-preserved-side': salting(['right', 'full'], 0),
  'salted-concat-ws': salting(['left'], 0, concatWs),
  'retry-same-order': retrying(byRand, (orders) => orders),
  'retry-other-order': retrying(byRand, (orders) => orders.toReversed()),
  'retry-salt-from-id': retrying(byId, (orders) => orders.toReversed()),
  bucketed: bucketing(JOIN_TYPES, 0),
  'bucketed-differently': bucketing(['inner'], 1),
  'z-order-unshuffled': sameRows(['inner'], ({ left, right, tasks }) =>
    followLeft({ left: zOrdered(left, tasks), right }, tasks),
  ),
}
