/** Guarantees of a store while a key range moves: one owner, no lost writes and no stale reads. */
import type { ViewOf } from '../../../kernel/index.js'
import { noCatchUp, resharding, servesDuringImport } from '../../../models/resharding/index.js'
import { owns } from '../../../models/resharding/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'

type View = ViewOf<typeof resharding>
type Config = View['config']

const responses = ({ history }: View, f: string) =>
  history.filter((event) => event.f === f && event.type === 'ok').map(({ value }) => value)
const acknowledged = (view: View) => responses(view, 'add') as string[]
const ownerIndex = ({ nodes, ids }: View): number => ids.server.indexOf(nodes.controller[0]!.owner)

const hasSettled = ({ nodes, config }: View): boolean => nodes.controller[0]!.epoch > config.moves

/** Judged after the last move: until then, a row that the owner lacks may still reach the final owner. */
function lostRow(view: View): string | undefined {
  const owner = view.nodes.server[ownerIndex(view)]!
  return hasSettled(view) ? acknowledged(view).find((row) => !owner.rows.has(row)) : undefined
}

/** The client reads once, after all its writes. */
function unreadRow(view: View): string | undefined {
  const [read] = responses(view, 'read') as string[][]
  return read && acknowledged(view).find((row) => !read.includes(row))
}

const twoOwnersBecause = ({ checks, moves, retries, duplicates }: Config): string | undefined =>
  checks !== 'epochs' && moves > 1 && retries + duplicates > 0
    ? 'without epochs, a late retry of an earlier cut-over makes a former owner serve the range again'
    : undefined

const lostBecause = (config: Config): string | undefined =>
  config.checks === 'nothing'
    ? 'a router with the old shard map writes to the former owner, which accepts the write although the range has moved'
    : twoOwnersBecause(config)

const oneOwner = always<View>('the range has at most one owner', ({ nodes }) => !nodes.server.every(owns), {
  remedies: [{ checks: 'epochs' }],
  refuted: twoOwnersBecause,
  explain: ({ nodes, ids }, past) =>
    nodes.server.map(
      ({ epoch }, i) =>
        `${ids.server[i]} took the range ${past.at(past.since((then) => owns(then.nodes.server[i]!)))}, by the cut-over of move ${epoch - 1}.`,
    ),
})

const noneLost = always<View>('no acknowledged write is lost', none(lostRow), {
  remedies: [{ checks: 'epochs' }],
  refuted: lostBecause,
  explain: (view, past) => {
    const [row, owner] = [lostRow(view)!, ownerIndex(view)]
    const stored = past.since(({ nodes }) => nodes.server[1 - owner]!.rows.has(row))
    const moved = past.since(({ nodes }) => owns(nodes.server[owner]!))
    return [
      `${view.ids.server[1 - owner]} stored ${row} ${past.at(stored)} and acknowledged it.`,
      `The shard map names ${view.ids.server[owner]}, which took the range ${past.at(moved)} and does not have ${row}.`,
    ]
  },
})

const noStaleRead = always<View>('a read sees every acknowledged write', none(unreadRow), {
  remedies: [{ checks: 'epochs' }],
  refuted: lostBecause,
  explain: (view, past) => {
    const row = unreadRow(view)!
    return `The write of ${row} was acknowledged ${past.at(past.since((then) => acknowledged(then).includes(row)))}. The read that followed was served by a server that does not have it.`
  },
})

const isChecked = ({ checks }: Config): boolean => checks !== 'nothing'

export const reshardingSuite = catalogueSuite(
  resharding,
  [
    noneLost,
    oneOwner,
    noStaleRead,
    finallyHolds(
      'every move and every request completes',
      (view) => hasSettled(view) && responses(view, 'read').length > 0,
      { only: ({ checks, retries, duplicates }) => checks === 'epochs' || retries + duplicates === 0 },
    ),
    sometimes('a write is served during the copy', ({ nodes }) =>
      nodes.server.some(({ sinceCopy }) => sinceCopy.size > 0),
    ),
    sometimes(
      'a router with an old map is redirected',
      ({ inFlight }) => inFlight.some(({ message }) => message.type === 'redirect'),
      { only: isChecked },
    ),
    sometimes('a request waits for the cut-over', ({ nodes }) => nodes.server.some(({ held }) => held.size > 0), {
      only: isChecked,
    }),
  ],
  {
    summary: 'a key range that moves while in use: writes lost through an old shard map, two owners without epochs',
    exhaustive: { epochs: {}, 'no-epochs': {}, duplicates: {}, 'one-move': {}, 'map-only': {} },
    variants: [
      {
        variant: noCatchUp,
        caughtBy: noneLost.name,
        about: 'rows written during the bulk copy never reach the new owner',
        fix: 'record the writes that arrive during the copy, and send them with the cut-over',
        config: 'one-move',
        exhaustive: { 'one-move': {} },
      },
      {
        variant: servesDuringImport,
        caughtBy: noStaleRead.name,
        about: 'the new owner serves from the bulk copy before it has the rows written since',
        fix: 'hold requests at the new owner until the cut-over arrives',
        config: 'one-move',
        exhaustive: { 'one-move': {} },
      },
    ],
  },
)
