/**
 * Convergence of asynchronous multi-leader replication, and the effect of each conflict resolution strategy on
 * acknowledged writes. Source: Kleppmann, "Designing Data-Intensive Applications" (2017), chapter 5, "Multi-Leader
 * Replication".
 */
import type { ViewOf } from '../../../kernel/index.js'
import { permanentCrashes } from '../../../models/index.js'
import * as model from '../../../models/multi-leader/index.js'
import { multiLeader, type Revision } from '../../../models/multi-leader/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { isAnyDown } from '../../oracles/client-responses.js'
import { hiddenDifference } from '../../oracles/differences.js'
import { lemma } from '../../oracles/lemma.js'
import { answersLocally } from '../../oracles/responses.js'
import { canReadWritten, onSomeKey } from '../../oracles/workload.js'
import {
  clientWritesByKey,
  clockGoesBack,
  isSticky,
  isWrite,
  LOSES_TIE,
  type MultiLeaderConfig,
  multiLeaderLevels,
  spansLeaders,
  winsTies,
  winsTiesByName,
} from './levels.js'
import { keyedOperations, staleValues } from './overwrites.js'
import {
  buffersOnlyEarlyChanges,
  dependenciesComeFirst,
  isCovered,
  numbersAreUnique,
  overwrittenValuesVanish,
  timestampsOnlyGrow,
  vectorsOnlyGrow,
  winnersAreKept,
} from './resolution.js'
import { laterWritesWin, tiesEndWithTheTick } from './time.js'

type View = ViewOf<typeof multiLeader>

/** Live leaders, with their ordered values by key. */
const liveLeaders = ({ nodes, ids, isUp }: View) =>
  ids.leader.flatMap((id, i) => {
    if (!isUp(id)) return []
    const rows = nodes.leader[i]!.rows.map((revisions) => [...revisions].map(({ value }) => String(value)).sort())
    return [{ id, leader: nodes.leader[i]!, rows }]
  })

function rowsText(rows: ReturnType<typeof liveLeaders>[number]['rows']): string {
  const each = [...rows.sortBy((_, key) => key)].map(([key, values]) => `${key} = ${values.join(' and ')}`)
  return each.length === 0 ? 'nothing' : each.join(', ')
}

function explainRows(view: View): string[] {
  const leaders = liveLeaders(view)
  const texts = leaders.map(({ rows }) => rowsText(rows))
  if (texts.length > 1 && new Set(texts).size === 1) return [`Every live leader holds ${texts[0]}.`]
  return leaders.map(({ id }, i) => `${id} holds ${texts[i]}.`)
}

/** Acknowledged writes missing from some leader, although no later write to the key could have replaced them. */
const lostWrites = (view: View) => {
  const updates = keyedOperations(view).filter(({ f }) => f !== 'read')
  const isKept = (key: string, value: unknown) =>
    liveLeaders(view).every(({ rows }) => rows.get(key)?.includes(String(value)) ?? false)
  return updates.filter(
    ({ f, isOk, key, end, value }) =>
      isOk && !isKept(key, value) && (f === 'add' || !updates.some((other) => other.key === key && other.begin > end)),
  )
}

const additions = ({ clients }: MultiLeaderConfig): number => clients.flat().filter(({ f }) => f === 'add').length

/** Whether all writes that may survive have one value for each key, so that it does not matter which of them wins. */
function haveEqualSurvivors(config: MultiLeaderConfig): boolean {
  const keepsOrder = isSticky(config) && !clockGoesBack(config)
  return clientWritesByKey(config).every((writers) => {
    const survivors = writers.flatMap((writes) => (keepsOrder ? writes.slice(-1) : writes))
    return new Set(survivors.map((write) => 'value' in write && write.value)).size < 2
  })
}

function lostBecause(config: MultiLeaderConfig): string | null | undefined {
  const { conflicts } = config
  const keys = clientWritesByKey(config)
  if (conflicts === 'siblings' && additions(config) > 1)
    return 'siblings keep only concurrent values, so an addition replaces any earlier one that its leader has seen'
  if (conflicts !== 'last-write-wins' || (additions(config) === 0 && haveEqualSurvivors(config))) return undefined
  if (keys.some((writers) => writers.length > 1 && new Set(writers.flat().map(({ at }) => at)).size > 1))
    return clockGoesBack(config)
      ? 'two writes are acknowledged and only one survives; with clock skew, not necessarily the later one'
      : 'two regions each acknowledge a write, and one of the writes is dropped when they replicate'
  if (keys.every((writers) => writers.flat().length < 2)) return undefined
  if (clockGoesBack(config))
    return 'the clock was set back, so the second write has an older timestamp than the first, even without a conflict'
  const isAtOne = keys.every((writers) => new Set(writers.flat().map(({ at }) => at)).size < 2)
  return isAtOne && keys.flat(2).every(({ f }) => f !== 'add') ? undefined : null
}

const notLost = finallyHolds<View>('no acknowledged write is lost silently', none(lostWrites), {
  only: ({ faults }) => permanentCrashes(faults) === 0,
  remedies: (config) => [{ conflicts: additions(config) > 1 ? 'union' : 'siblings' }],
  refuted: lostBecause,
  explain: (view) => [
    ...lostWrites(view).map(
      ({ f, value }) => `The ${f} of ${value} was acknowledged and never overwritten, but it is lost.`,
    ),
    ...explainRows(view),
  ],
})

/** A leader holds some write of each key that has an acknowledged one. */
function vanishedKeys(view: View): string[] {
  const updates = keyedOperations(view).filter(({ f }) => f !== 'read')
  const isWritten = (key: string, value: string) =>
    updates.some((each) => each.key === key && `${each.value}` === value)
  const leaders = liveLeaders(view)
  const keys = [...new Set(updates.flatMap(({ isOk, key }) => (isOk ? key : [])))]
  return keys.filter((key) => leaders.some(({ rows }) => !rows.get(key)?.some((value) => isWritten(key, value))))
}

const lostOnlyToWrites = finallyHolds<View>('a write is lost only to another write of its key', none(vanishedKeys), {
  only: (config) => permanentCrashes(config.faults) === 0 && lostBecause(config) !== undefined,
  explain: (view) => [`A leader has none of the writes of ${vanishedKeys(view).join(' and ')}.`, ...explainRows(view)],
})

const writesWhatItRead = ({ clients }: MultiLeaderConfig): boolean =>
  onSomeKey(clients, (each) => each.some((mine) => /r.*w/.test(mine)))

/** Acknowledged writes that lost to a value that their client had already read. */
function causallyLostWrites(view: View) {
  const lost = liveLeaders(view)
    .flatMap(({ leader }) => staleValues(view, leader, ['read']))
    .flatMap((stale) => stale.overwrites.filter(({ value }) => value !== stale.value))
  return lost.filter(({ begin }, i) => lost.findIndex((other) => other.begin === begin) === i)
}

const losesToClock = (config: MultiLeaderConfig): boolean => clockGoesBack(config) && !haveEqualSurvivors(config)

const writeWinsOverRead = finallyHolds<View>(
  'a write prevails over what its client had read',
  none(causallyLostWrites),
  {
    title: 'a write wins over the value that its client read before it',
    only: (config) =>
      config.conflicts === 'last-write-wins' && permanentCrashes(config.faults) === 0 && writesWhatItRead(config),
    limitation:
      'last-write-wins orders writes by wall clocks, which can contradict the order in which clients saw them',
    expectation: (config) =>
      winsTiesByName(config) && !losesToClock(config) ? { type: 'may-be-violated', because: LOSES_TIE } : undefined,
    refuted: (config) =>
      losesToClock(config)
        ? "a leader's clock need not be ahead of the timestamp of the value that was read, so that value can win"
        : winsTies(config)
          ? undefined
          : null,
    explain: (view) => [
      ...causallyLostWrites(view).map(
        ({ value }) =>
          `A client read the current value and then wrote ${value}. That write was acknowledged, but it is lost.`,
      ),
      ...explainRows(view),
    ],
  },
)

/** Why the death of a leader can leave two others with different values, if it can. */
function divergesBecause({ topology, leaders, clients, faults }: MultiLeaderConfig): string | undefined {
  if (leaders < 3 || permanentCrashes(faults) === 0 || !clients.flat().some(isWrite)) return undefined
  if (topology === 'ring') return 'a leader in the ring is down, so its successor receives no changes'
  return topology === 'all-to-all' && faults.unsent !== 0
    ? 'a partial broadcast: a leader dies when its change has reached only some peers, and they do not pass it on'
    : undefined
}

const divergesOnlyWhileDown = finallyHolds<View>(
  'leaders end with different values only if one is down',
  (view) => new Set(liveLeaders(view).map(({ rows }) => rowsText(rows))).size < 2 || isAnyDown(view, view.ids.leader),
  { only: (config) => divergesBecause(config) !== undefined, explain: explainRows },
)

const converged = finallyHolds<View>(
  'all leaders that are up hold the same',
  (view) => liveLeaders(view).every(({ leader }, _, [first]) => leader.rows.equals(first!.leader.rows)),
  {
    title: 'all live leaders eventually converge',
    remedies: [{ topology: 'flooding' }],
    refuted: divergesBecause,
    explain: (view) => [
      ...explainRows(view),
      ...hiddenDifference(
        'rows',
        liveLeaders(view).map(({ id, leader, rows }) => ({ id, compared: leader.rows, shown: rowsText(rows) })),
      ),
    ],
  },
)

/** A write whose past includes its own number has reused that number. Another property reports that, and its vector means nothing. */
const isReplacedBy = (old: Revision, other: Revision): boolean =>
  isCovered(old, other.after) && !isCovered(other, other.after)

/** Values that a leader shows alongside the values that causally supersede them. */
const resurrectedValues = (view: View) =>
  liveLeaders(view).flatMap(({ id, leader }) =>
    [...leader.rows].flatMap(([key, revisions]) =>
      [...revisions].flatMap((old) =>
        [...revisions].flatMap((other) => (isReplacedBy(old, other) ? [{ id, key, old, other }] : [])),
      ),
    ),
  )

const noResurrection = always<View>('what was replaced does not come back', none(resurrectedValues), {
  title: 'an overwritten value never reappears as a sibling',
  only: ({ conflicts }) => conflicts === 'siblings',
  explain: (view) =>
    resurrectedValues(view).map(
      ({ id, key, old, other }) =>
        `${id} shows ${key} = ${old.value} as a sibling of ${other.value}, although ${other.by} had seen ${old.value} when it replaced it with ${other.value}.`,
    ),
})

const forwardedOnce = always<View>(
  'no leader passes a change on twice',
  ({ observers }) => observers.repeated.isEmpty(),
  {
    title: 'no leader forwards the same change twice',
    explain: ({ observers }) =>
      `${[...observers.repeated].sort().join(', ')} forwarded a change that it had already seen.`,
  },
)

const reads = (view: View) => keyedOperations(view).filter(({ f, isOk }) => f === 'read' && isOk)

export const multiLeaderSuite = catalogueSuite(
  multiLeader,
  [
    ...multiLeaderLevels,
    notLost,
    lostOnlyToWrites,
    laterWritesWin,
    tiesEndWithTheTick,
    writeWinsOverRead,
    converged,
    divergesOnlyWhileDown,
    noResurrection,
    lemma(forwardedOnce),
    lemma(winnersAreKept),
    lemma(numbersAreUnique),
    lemma(vectorsOnlyGrow),
    lemma(timestampsOnlyGrow),
    overwrittenValuesVanish,
    lemma(dependenciesComeFirst),
    lemma(buffersOnlyEarlyChanges),
    answersLocally<View>(),
    sometimes('leaders disagree', ({ nodes }) => nodes.leader.some(({ rows }) => !rows.equals(nodes.leader[0]!.rows)), {
      only: ({ leaders, clients }) => leaders > 1 && clients.flat().some(isWrite),
    }),
    sometimes('a client reads what another region wrote', (view) => reads(view).some(({ value }) => value !== null), {
      title: 'a read returns a written value',
      only: ({ clients }) => canReadWritten(clients),
    }),
    sometimes('a reader is shown both of two writes', (view) => reads(view).some(({ value }) => Array.isArray(value)), {
      title: 'a read returns concurrent writes as siblings',
      only: (config) =>
        config.conflicts === 'siblings' &&
        canReadWritten(config.clients) &&
        clientWritesByKey(config).some(spansLeaders),
    }),
    lemma(
      sometimes('a change waits for another', ({ nodes }) => nodes.leader.some(({ waiting }) => !waiting.isEmpty()), {
        title: 'a change waits for its causal dependency',
        only: (config) => {
          const { dependencies, leaders, topology, clients } = config
          return (
            dependencies && leaders > 2 && topology === 'all-to-all' && spansLeaders([clients.flat().filter(isWrite)])
          )
        },
      }),
    ),
  ],
  {
    summary:
      'multi-leader replication: acknowledged writes lost to last-write-wins, clocks set back, broken replication rings, partial broadcasts, and answers that arrive before their questions',
    exhaustive: {
      'last-write-wins': {},
      'last-write-wins-skewed': {},
      'one-writer': {},
      'one-writer-clock-back': {},
      'siblings-three': {},
      siblings: {},
      cart: {},
      // A stale read is found long before a lost write.
      ring: { without: ['linearizable'] },
      'ring-siblings': {},
      'ring-broken': {},
      'all-to-all-broken': {},
      question: {},
      'question-ring': {},
      'question-dependencies': {},
    },
    variants: [
      {
        variant: model.noTieBreak,
        caughtBy: converged.name,
        config: 'last-write-wins',
        exhaustive: { 'last-write-wins': {} },
        about: 'on equal timestamps each leader keeps the write it saw first, so the leaders never converge',
        fix: 'break ties the same way on every leader',
      },
      {
        variant: model.noOriginTag,
        caughtBy: forwardedOnce.name,
        config: 'ring',
        exhaustive: { ring: {} },
        about: 'a change is forwarded whatever its origin, and circulates in the ring forever',
        fix: 'tag each change with its origin, and stop forwarding it there',
      },
      {
        variant: model.arrivalWins,
        caughtBy: converged.name,
        config: 'siblings',
        exhaustive: { siblings: {} },
        about: 'an incoming change overwrites the stored value, even if the two are concurrent',
        fix: 'compare versions, and replace only what the change has seen',
      },
      {
        variant: model.replacedComesBack,
        caughtBy: noResurrection.name,
        config: 'siblings-three',
        exhaustive: { 'siblings-three': {} },
        about: 'a change that arrives after its successor is kept as a sibling',
        fix: 'discard a change that a stored version already supersedes',
      },
      {
        variant: model.cartIsRegister,
        caughtBy: notLost.name,
        config: 'cart',
        exhaustive: { cart: {} },
        about: 'a cart is treated as a register, in which the last addition wins',
        fix: 'merge concurrent additions to a cart',
      },
      {
        variant: model.dependenciesIgnored,
        caughtBy: 'causal',
        config: 'question-dependencies',
        exhaustive: { 'question-dependencies': {} },
        about: 'changes carry their dependencies, but are applied without waiting for them',
        fix: 'hold a change back until its dependencies are applied',
      },
    ],
  },
)
