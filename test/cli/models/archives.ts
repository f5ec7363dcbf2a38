/** An archive that loses a record only once it is both full and old, and one that writes its records in batches. */
import { always, suite, type ViewOf, vocabulary } from 'faultline'
import { List, Record } from 'immutable'

const { role, next, complete, protocol } = vocabulary<{
  role: 'archive'
  operation: { f: 'add' }
  config: { records: number }
}>()
const Archive = Record({ kept: List<number>(), added: 0, tokens: 0, refilledAt: 0 })
type State = ReturnType<typeof Archive>

function archiveWith(name: string, tidy: (state: State, now: number) => State) {
  const archive = role({
    init: () => Archive(),
    invoke: {
      add: (state, { id }, { now }) =>
        next(tidy(state.merge({ kept: state.kept.push(now), added: state.added + 1 }), now), complete(id)),
    },
  })
  return protocol({
    name,
    roles: { archive },
    cluster: () => ({ archive: 1 }),
    configs: { default: { records: 2 } },
    fields: { records: { about: 'the records to add', least: 1, tried: 3 } },
    workload: ({ records }) => [Array.from({ length: records }, () => ({ f: 'add' as const }))],
    clock: { horizon: 1 },
  })
}

type View = ViewOf<ReturnType<typeof archiveWith>>
const isWhole = ({ nodes }: View): boolean => nodes.archive.every(({ kept, added }) => kept.size === added)
const whole = always<View>('no record is lost', isWhole)

const FULL = 6
const DAY = 24 * 3600
const expiring = archiveWith('expiring', (state, now) =>
  state.kept.size >= FULL && now - state.kept.first()! > DAY ? state.set('kept', state.kept.shift()) : state,
)
export const fullAndOld = suite(expiring, [whole])

const keepingLast = (most: number) => (state: State) => state.set('kept', state.kept.takeLast(most))
export const hundred = suite(archiveWith('hundred', keepingLast(100)), [whole])

const MOST = 1_000
export const thousand = suite(
  archiveWith('thousand', (state) => state.set('kept', state.kept.takeLast(MOST))),
  [whole],
)

/** It would never return from a leap of a year, which its largest constant asks for. */
const YEAR_MS = 365 * DAY * 1000
export const catchingUp = suite(
  archiveWith('catching-up', (state, now) => {
    let { tokens } = state
    for (let tick = state.refilledAt; tick < now; tick++) tokens = (tokens + tick) % YEAR_MS
    return state.merge({ tokens, refilledAt: now })
  }),
  [whole],
)
