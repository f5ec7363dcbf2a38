/**
 * Leaders that catch up from each other's change feeds end with the same values, and with the right ones. The contract
 * reads only the values that leaders show. Source: Apache CouchDB documentation, "Replication and conflict model".
 */
import type { NodeId, ViewOf } from '../../../kernel/index.js'
import * as model from '../../../models/change-feed/index.js'
import {
  COUNTER,
  type Config,
  changeFeed,
  idOf,
  type Revision,
  revisionsOf,
  valuesOf,
} from '../../../models/change-feed/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { neverDecreases } from '../../kinds/node-steps.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { everyStep } from '../../kinds/step.js'
import { everyClientGetsResponse } from '../../oracles/client-responses.js'
import { lemma } from '../../oracles/lemma.js'

type View = ViewOf<typeof changeFeed>

/** The keys that a client has updated, or that a leader holds. */
function keysOf({ nodes, observers }: View): string[] {
  const updated = [...observers.updates.values()].map(({ key }) => key)
  return [...new Set([...updated, ...nodes.leader.flatMap(({ rows }) => [...rows.keys()])])].sort()
}

/** What each leader shows for a key. */
const shownFor = ({ nodes, ids }: View, key: string): { id: NodeId; values: number[] }[] =>
  ids.leader.map((id, i) => ({ id, values: valuesOf(nodes.leader[i]!.rows, key) }))

/** The values of the updates of a key that no later one has replaced. A deletion has the value `null`. */
const latestValues = ({ observers }: View, key: string): (number | null)[] =>
  [...observers.updates.values()].flatMap((each) => (each.key === key && !each.isReplaced ? [each.value] : []))

const registersOf = (view: View): string[] => keysOf(view).filter((key) => key !== COUNTER)

const describeKey = (view: View, key: string): string =>
  `For ${key}, ${shownFor(view, key)
    .map(({ id, values }) => `${id} shows ${values.join(' and ') || 'nothing'}`)
    .join(', ')}.`

const divergentKeys = (view: View): string[] =>
  keysOf(view).filter((key) => new Set(shownFor(view, key).map(({ values }) => values.join())).size > 1)

const converged = finallyHolds<View>('all leaders end with the same values', none(divergentKeys), {
  explain: (view) => divergentKeys(view).map((key) => describeKey(view, key)),
})

const staleValues = (view: View) =>
  registersOf(view).flatMap((key) => {
    const shown = new Set(shownFor(view, key).flatMap(({ values }) => values))
    return [...shown].filter((value) => !latestValues(view, key).includes(value)).map((value) => ({ key, value }))
  })

const replacedValuesVanish = finallyHolds<View>('an overwritten or deleted value does not survive', none(staleValues), {
  explain: (view) =>
    staleValues(view).map(
      ({ key, value }) => `${key} = ${value} was overwritten, deleted or never written. ${describeKey(view, key)}`,
    ),
})

/** Under last-write-wins, any update that nothing has replaced may defeat the others, and that includes a deletion. */
const lostWrites = (view: View) =>
  registersOf(view).flatMap((key) => {
    const latest = latestValues(view, key)
    const hasWinner = (values: number[]): boolean =>
      view.config.conflicts === 'last-write-wins' && latest.includes(values[0] ?? null)
    const isLost = (value: number): boolean =>
      shownFor(view, key).some(({ values }) => !values.includes(value) && !hasWinner(values))
    return latest.flatMap((value) => (value !== null && isLost(value) ? [{ key, value }] : []))
  })

const writesSurvive = finallyHolds<View>(
  'a write is lost only to a later update, or to a concurrent one under last-write-wins',
  none(lostWrites),
  {
    explain: (view) =>
      lostWrites(view).map(
        ({ key, value }) => `${key} = ${value} was accepted, and no update replaced it. ${describeKey(view, key)}`,
      ),
  },
)

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

const totalOfIncrements = (view: View): number => sum(latestValues(view, COUNTER).map((value) => value ?? 0))

const incrementsCount = finallyHolds<View>(
  'every increment is counted once',
  (view) => shownFor(view, COUNTER).every(({ values }) => values[0] === totalOfIncrements(view)),
  {
    only: ({ clients }) => clients.flat().some(({ f }) => f === 'increment'),
    explain: (view) => `The increments add up to ${totalOfIncrements(view)}. ${describeKey(view, COUNTER)}`,
  },
)

/** A counter may have any part of the increments, so only its range is known. */
function isPossible(view: View, key: string, value: number): boolean {
  const given = [...view.observers.updates.values()].flatMap((each) => (each.key === key ? (each.value ?? []) : []))
  if (key !== COUNTER) return given.includes(value)
  return value >= sum(given.filter((each) => each < 0)) && value <= sum(given.filter((each) => each > 0))
}

const inventedValues = (view: View) =>
  keysOf(view).flatMap((key) =>
    shownFor(view, key).flatMap(({ id, values }) =>
      values.filter((value) => !isPossible(view, key, value)).map((value) => ({ id, key, value })),
    ),
  )

/** Unlike the other promises, this one is also checked in a run that never ends, as when a change echoes and grows. */
const nothingIsInvented = always<View>('a leader never invents a value', none(inventedValues), {
  explain: (view) =>
    inventedValues(view).map(
      ({ id, key, value }) => `${id} shows ${key} = ${value}, which the updates of clients do not explain.`,
    ),
})

const echoingLeaders = ({ nodes, ids, observers }: View): NodeId[] =>
  ids.leader.filter((_, i) => nodes.leader[i]!.sequence > observers.updates.size)

/** This is why replication ends. */
const changesDoNotEcho = always<View>('a feed has no more changes than clients have made', none(echoingLeaders), {
  explain: (view) =>
    echoingLeaders(view).map(
      (id) => `${id} has numbered an update more than once. A change that returns as a new one may circulate forever.`,
    ),
})

/** Whether a leader has the revision, or one that makes it unnecessary. */
function hasCaughtUp(view: View, id: NodeId, key: string, revision: Revision): boolean {
  const hasOneWinner = view.config.conflicts === 'last-write-wins' && key !== COUNTER
  return revisionsOf(view.stateOf(id).rows, key).some((held) =>
    hasOneWinner ? held.generation >= revision.generation : held.equals(revision) || held.replaces.has(idOf(revision)),
  )
}

const skippedChanges = (view: View) =>
  view.ids.leader.flatMap((source, i) => {
    const { rows, feed, checkpoints } = view.nodes.leader[i]!
    return [...checkpoints].flatMap(([peer, checkpoint]) =>
      [...rows]
        .filter(([key]) => feed.get(key, 0) <= checkpoint)
        .filter(([key, stored]) => stored.some((revision) => !hasCaughtUp(view, peer, key, revision)))
        .map(([key]) => ({ source, peer, key })),
    )
  })

const checkpointsAreTrue = always<View>('a peer has every change up to its checkpoint', none(skippedChanges), {
  explain: (view) =>
    skippedChanges(view).map(
      ({ source, peer, key }) => `${peer} lacks a revision of ${key}, which ${source} has and will not send again.`,
    ),
})

const hasWrites = ({ clients }: Config): boolean => clients.flat().some(({ f }) => f === 'write')

/** Whether some client writes a key, deletes it and writes it again. */
const createsAgain = ({ clients }: Config): boolean =>
  clients.some((requests) =>
    requests.some((first) => {
      const ofKey = requests.filter((each) => 'key' in each && 'key' in first && each.key === first.key)
      return ofKey
        .map(({ f }) => f)
        .join()
        .includes('write,delete,write')
    }),
  )

const isCreatedAgain = (view: View): boolean =>
  view.observers.updates.some(
    ({ key, value, isReplaced }) =>
      value === null && isReplaced && shownFor(view, key).every(({ values }) => values.length > 0),
  )

/** A planted bug whose shortest counterexample is searched in the configuration that shows it. */
const shownIn = (config: keyof typeof changeFeed.definition.configs & string) => ({
  config,
  exhaustive: { [config]: {} },
})

export const changeFeedSuite = catalogueSuite(
  changeFeed,
  [
    converged,
    replacedValuesVanish,
    writesSurvive,
    incrementsCount,
    nothingIsInvented,
    everyClientGetsResponse<View>(),
    lemma(checkpointsAreTrue),
    lemma(changesDoNotEcho),
    lemma(everyStep<View>('the sequence of a feed never goes back', neverDecreases('leader', 'sequence'))),
    sometimes<View>(
      'a write reaches every leader',
      (view) => registersOf(view).some((key) => shownFor(view, key).every(({ values }) => values.length > 0)),
      { only: hasWrites },
    ),
    sometimes<View>('a deleted key is created again', isCreatedAgain, { only: createsAgain }),
    sometimes<View>('a leader fails to store a batch', ({ nodes }) => nodes.leader.some(({ errors }) => errors > 0), {
      only: ({ errors, clients }) => errors > 0 && clients.flat().length > 0,
    }),
    lemma(
      sometimes<View>(
        'a leader sends a full copy',
        ({ inFlight }) => inFlight.some(({ message }) => message.type === 'changes' && message.isFullCopy),
        { only: ({ afterRestart, faults }) => afterRestart === 'full-copy' && (faults.crash ?? 0) > 0 },
      ),
    ),
  ],
  {
    summary:
      'multi-leader replication by catch-up: change feeds, checkpoints, full copies after a restart, deletions, and changes that must be passed on',
    exhaustive: {
      pair: {},
      'created-again': {},
      unreliable: {},
      restart: {},
      'full-copy': {},
      counter: {},
      chain: {},
      'chain-restart': {},
      mesh: {},
    },
    variants: [
      {
        variant: model.servesFirstWinner,
        caughtBy: converged.name,
        ...shownIn('chain'),
        about: 'of the siblings in the first generation of a key, only the winner is sent',
        fix: 'send every leaf revision of a key',
      },
      {
        variant: model.servesOwnChanges,
        caughtBy: converged.name,
        ...shownIn('chain'),
        about: 'a leader sends only the changes of its own clients, although the links are no mesh',
        fix: 'pass on merged changes too, or link every pair of leaders',
      },
      {
        variant: model.mergeNotNumbered,
        caughtBy: converged.name,
        ...shownIn('chain'),
        about: 'a merged change gets no number in the feed, so it is never passed on',
        fix: 'number every change of a row, wherever it came from',
      },
      {
        variant: model.checkpointAtEnd,
        caughtBy: converged.name,
        ...shownIn('pair'),
        about:
          'an acknowledgement moves the checkpoint to the end of the feed, past changes that were not in the batch',
        fix: 'record the last number of the batch that was stored',
      },
      {
        variant: model.skipsFailedBatch,
        caughtBy: converged.name,
        ...shownIn('unreliable'),
        about: 'the checkpoint moves past a batch that the peer failed to store',
        fix: 'keep the checkpoint, and send the batch again',
      },
      {
        variant: model.copyReplacesRows,
        caughtBy: writesSurvive.name,
        ...shownIn('full-copy'),
        about: 'a leader discards its rows when it loads a full copy, including writes that no peer has yet',
        fix: 'merge a full copy like any other batch',
      },
      {
        variant: model.copyOverwritesRows,
        caughtBy: replacedValuesVanish.name,
        ...shownIn('full-copy'),
        about: "the rows of a full copy overwrite a leader's own, even if those are newer",
        fix: 'compare the revisions of each row, in a full copy as in a batch',
      },
      {
        variant: model.copyOmitsDeletions,
        caughtBy: replacedValuesVanish.name,
        ...shownIn('full-copy'),
        about: 'a full copy has no tombstones, so a peer that missed a deletion keeps the value',
        fix: 'include tombstones in a full copy',
      },
      {
        variant: model.copyKeepsNewerRow,
        caughtBy: incrementsCount.name,
        ...shownIn('counter'),
        about: 'loading a full copy keeps the newer side of each row, which drops the increments of the other side',
        fix: 'merge the increments of both sides, in a full copy as in a batch',
      },
      {
        variant: model.creationIgnoresTombstone,
        caughtBy: writesSurvive.name,
        ...shownIn('created-again'),
        about: 'a key that is created again begins a new history, which loses to its old tombstone',
        fix: 'let the new revision descend from the tombstone',
      },
      {
        variant: model.validationDiffersAtPeer,
        caughtBy: converged.name,
        ...shownIn('created-again'),
        about:
          'a key that is created again is validated as new at its leader, but against the tombstone at a peer, which refuses it',
        fix: 'validate a revision against the same predecessor at every leader',
      },
    ],
  },
)
