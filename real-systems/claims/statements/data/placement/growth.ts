/** Which keys move when a cluster grows from N to N + 1. */
import * as fc from 'fast-check'
import { type Draw, type Experiment, forAll, measured } from '../experiment.js'
import { isNear, loadOf, median, percent, times, withThousands } from '../figures.js'
import { keyText } from '../keys.js'
import { kafkaPartition, type Ring, ringOf, tokenOf, tokenOwner } from './partitioners.js'

const KEYS = 4_000
const NODES = 8
const RINGS = 15

const userIds = (draw: Draw): string[] => times(KEYS, () => `user_${draw(2 ** 31)}`)

const modulo = measured('N of N + 1 keys move, give or take 5%', (draw) => {
  const ids = userIds(draw)
  const moved = (n: number): number =>
    ids.filter((id) => kafkaPartition(id, n) !== kafkaPartition(id, n + 1)).length / KEYS
  const growths = [3, NODES, 32].map((n) => ({ n, share: moved(n), wanted: n / (n + 1) }))
  return {
    holds: growths.every(({ share, wanted }) => isNear(share, wanted, 0.05)),
    basis: `${withThousands(KEYS)} generated keys`,
    summary: `From ${NODES} to ${NODES + 1} partitions, ${percent(moved(NODES))} of the keys move.`,
    tables: [
      {
        title: 'one more partition',
        columns: ['N', 'keys moved', 'N / (N + 1)'],
        rows: growths.map(({ n, share, wanted }) => [String(n), percent(share), percent(wanted)]),
      },
    ],
  }
})

/** A ring before and after the node with the number `nodes` joins. */
function growth(cluster: number, nodes: number, tokensPerNode: number): { before: Ring; after: Ring } {
  const after = ringOf(cluster, nodes + 1, tokensPerNode)
  return { before: after.filter(({ node }) => node < nodes), after }
}

const onlyToNewNode = forAll(
  'a key stays where it is or moves to the new node',
  fc.record({
    ids: fc.array(fc.string({ unit: 'binary' })),
    cluster: fc.nat(),
    nodes: fc.integer({ min: 1, max: NODES }),
    tokensPerNode: fc.constantFrom(1, 4, 16),
  }),
  ({ ids, cluster, nodes, tokensPerNode }) => {
    const { before, after } = growth(cluster, nodes, tokensPerNode)
    const misplaced = ids.find(
      (id) => ![nodes, tokenOwner(tokenOf(id), before)].includes(tokenOwner(tokenOf(id), after)),
    )
    return misplaced === undefined
      ? undefined
      : { summary: `${keyText(misplaced)} moves between two old nodes.`, tables: [] }
  },
  100,
)

const ringShare = (tokensPerNode: number): Experiment =>
  measured(`1 of ${NODES + 1} keys moves, give or take a third`, (draw) => {
    const tokens = userIds(draw).map(tokenOf)
    const rings = times(RINGS, () => {
      const { before, after } = growth(draw(2 ** 31), NODES, tokensPerNode)
      const owners = tokens.map((token) => tokenOwner(token, after))
      const moved = tokens.filter((token, i) => tokenOwner(token, before) !== owners[i]).length / KEYS
      return { moved, fullest: loadOf(owners).fullest }
    })
    const spread = (shares: number[]): string[] =>
      [Math.min(...shares), median(shares), Math.max(...shares)].map((share) => percent(share))
    const moved = spread(rings.map((ring) => ring.moved))
    return {
      holds: rings.every((ring) => isNear(ring.moved, 1 / (NODES + 1), 1 / 3)),
      basis: `${withThousands(KEYS)} generated keys on ${RINGS} rings`,
      summary: `Between ${moved[0]} and ${moved[2]} of the keys move, depending on where the tokens fall.`,
      tables: [
        {
          title: `from ${NODES} to ${NODES + 1} nodes`,
          columns: ['share of keys', 'least', 'median', 'most'],
          rows: [
            ['moved', ...moved],
            ['on the fullest node', ...spread(rings.map(({ fullest }) => fullest))],
          ],
        },
      ],
    }
  })

export const growthExperiments = {
  'grow-modulo': modulo,
  'grow-ring': onlyToNewNode,
  'grow-ring-one-token': ringShare(1),
  'grow-ring-virtual-nodes': ringShare(256),
}
