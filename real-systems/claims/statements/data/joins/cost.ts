/** The cost of a plan: bytes that cross the network, and the rows of the fullest task. Measured on tables drawn to scale. */
import { type Draw, type Experiment, measured } from '../experiment.js'
import { isNear, median, percent, times, withThousands } from '../figures.js'
import type { JoinSide, JoinSides, Row } from './local.js'
import { broadcast, bucketed, type Plan, salted, shuffle, zOrdered } from './plans.js'

const EXECUTORS = 50
const ROWS = { left: 20_000, right: 2_000 }
const ROW_BYTES = { left: 500, right: 200 }
/** A generated row stands for this many: 100 million orders, 10 million customers. */
const SCALE = 5_000
const BASIS = `${withThousands(ROWS.left)} generated orders`

type Tables = JoinSides<Row & { readonly day: number }>
type Planner = (tables: Tables, draw: Draw) => Plan

/** One customer has `hotPercent` of the orders. Rows start on executors in the order in which they were written. */
function generated(draw: Draw, hotPercent: number): Tables {
  const row = (i: number, customer: number): Row => ({ id: String(i), key: `C${customer}`, node: i % EXECUTORS })
  return {
    left: times(ROWS.left, (i) => ({ ...row(i, draw(100) < hotPercent ? 0 : draw(ROWS.right)), day: draw(365) })),
    right: times(ROWS.right, (i) => row(i, i)),
  }
}

/** A row whose task runs where the row was read does not cross the network. */
export const rowsMoved = (plan: Plan, side: JoinSide): number =>
  plan.reduce((sum, task, executor) => sum + task[side].filter(({ node }) => node !== executor).length, 0)

type Traffic = Readonly<Record<JoinSide, number>>

const traffic = (property: string, holds: (gigabytes: Traffic) => boolean, planOf: Planner): Experiment =>
  measured(property, (draw) => {
    const plan = planOf(generated(draw, 0), draw)
    const gigabytes = (side: JoinSide): number => (rowsMoved(plan, side) * SCALE * ROW_BYTES[side]) / 1e9
    const [left, right] = [gigabytes('left'), gigabytes('right')]
    return {
      holds: holds({ left, right }),
      basis: `${BASIS}, at a scale of 1:${withThousands(SCALE)}`,
      summary: `${left.toFixed(1)} GB of orders and ${right.toFixed(1)} GB of customers move between ${EXECUTORS} executors.`,
      tables: [],
    }
  })

const moves = (wanted: number, planOf: Planner): Experiment =>
  traffic(`${wanted} GB move, give or take 5%`, ({ left, right }) => isNear(left + right, wanted, 0.05), planOf)

function taskRows(plan: Plan): { fullest: number; typical: number } {
  const sizes = plan.map(({ left }) => left.length)
  return { fullest: Math.max(...sizes), typical: median(sizes) }
}

const shuffled: Planner = (tables) => shuffle(tables, EXECUTORS)
const broadcasted: Planner = (tables) => broadcast(tables, EXECUTORS, 'right')
const byBucket = ({ left, right }: Tables): Tables => ({ left: bucketed(left, EXECUTORS), right })

const HOT_PERCENT = 20
const SALTS = 20

/** A stage ends with its slowest task, and a task is assumed to take time in proportion to its orders. */
const relievesStraggler = (name: string, planOf: Planner): Experiment =>
  measured('the fullest task has less than half the rows that it has in a shuffle join', (draw) => {
    const tables = generated(draw, HOT_PERCENT)
    const [before, after] = [taskRows(shuffled(tables, draw)), taskRows(planOf(tables, draw))]
    return {
      holds: after.fullest < before.fullest / 2,
      basis: BASIS,
      summary: `The fullest task gets ${percent(after.fullest / ROWS.left)} of the orders; in a shuffle join, ${percent(before.fullest / ROWS.left)}.`,
      tables: [
        {
          title: `orders in each of ${EXECUTORS} tasks; one customer has ${HOT_PERCENT}%`,
          columns: ['join', 'fullest', 'median', 'straggler'],
          rows: Object.entries({ shuffle: before, [name]: after }).map(([join, { fullest, typical }]) => [
            join,
            withThousands(fullest),
            withThousands(typical),
            `${(fullest / typical).toFixed(1)}x`,
          ]),
        },
      ],
    }
  })

const skewShares = (hotPercent: number, executors: number, otherPercent: number): Experiment =>
  measured(`one executor gets about ${hotPercent}%, the others about ${otherPercent}% on average`, (draw) => {
    const hot = taskRows(shuffle(generated(draw, hotPercent), executors)).fullest / ROWS.left
    const other = (1 - hot) / (executors - 1)
    return {
      holds: isNear(hot, hotPercent / 100, 0.15) && isNear(other, otherPercent / 100, 0.15),
      basis: BASIS,
      summary: `One executor gets ${percent(hot)}, the other ${executors - 1} get ${percent(other)} on average.`,
      tables: [],
    }
  })

export const costExperiments = {
  'bytes-shuffle': moves(52, shuffled),
  'bytes-bucketed': moves(2, (tables, draw) => shuffled(byBucket(tables), draw)),
  'bytes-z-order': moves(2, ({ left, right }, draw) => shuffled({ left: zOrdered(left, EXECUTORS), right }, draw)),
  'bytes-broadcast': traffic('no order moves', ({ left }) => left === 0, broadcasted),
  'skew-salted': relievesStraggler(`${SALTS} salts`, (tables, draw) =>
    shuffle(
      salted(tables, SALTS, () => draw(SALTS)),
      EXECUTORS,
    ),
  ),
  'skew-broadcast': relievesStraggler('broadcast', broadcasted),
  'skew-broadcast-skewed-input': relievesStraggler('broadcast', (tables, draw) => broadcasted(byBucket(tables), draw)),
  'skew-200-executors': skewShares(20, 200, 0.4),
  'skew-100-executors': skewShares(30, 100, 0.7),
  'skew-50-executors': skewShares(20, 50, 1.6),
}
