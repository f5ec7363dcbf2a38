/** Reliable broadcast tolerates f liars among 3f + 1 nodes. With 3f, large quorums block and small ones disagree. */
import type { ViewOf } from '../../../kernel/index.js'
import { deliversOnEchoes, reliableBroadcast, trustsOneReady } from '../../../models/reliable-broadcast/index.js'
import { SENT } from '../../../models/reliable-broadcast/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, sometimes } from '../../kinds/property.js'

type View = ViewOf<typeof reliableBroadcast>
type Config = View['config']

const deliveries = ({ nodes }: View) => nodes.process.map(({ delivered }) => delivered)
const describeDeliveries = (view: View): string =>
  `${deliveries(view)
    .map((value, i) => `${view.ids.process[i]} has delivered ${value ?? 'nothing'}`)
    .join(', ')}.`

const common = { remedies: [{ nodes: 4 }], explain: describeDeliveries }
const hasCorrectSender = ({ sender }: Config): boolean => sender === 'correct'
const needsTraitor = ({ nodes, quorums }: Config): boolean => nodes === 3 && quorums === 'intersecting'
const hasDisjointQuorums = (config: Config): boolean =>
  config.nodes === 3 && config.quorums === 'available' && !hasCorrectSender(config)

const agreement = always<View>(
  'no two correct processes deliver different values',
  (view) => new Set(deliveries(view).filter((value) => value !== null)).size < 2,
  {
    ...common,
    // Each of the two processes needs a forged echo and a forged ready.
    refuted: (config) =>
      hasDisjointQuorums(config) && config.lies >= 4 ? 'two quorums of n - f share only the Byzantine node' : undefined,
  },
)

const integrity = always<View>(
  "only a correct sender's own value is delivered",
  (view) => deliveries(view).every((value) => value === null || value === SENT),
  {
    title: 'if the sender is correct, only its value is delivered',
    explain: describeDeliveries,
    only: hasCorrectSender,
  },
)

const validity = finallyHolds<View>(
  "every correct process delivers a correct sender's value",
  (view) => deliveries(view).every((value) => value === SENT),
  {
    ...common,
    only: hasCorrectSender,
    refuted: (config) =>
      needsTraitor(config) ? 'every quorum includes the Byzantine node, which can stay silent' : undefined,
  },
)

const totality = finallyHolds<View>(
  'if one correct process delivers, all do',
  (view) => new Set(deliveries(view).map((value) => value === null)).size < 2,
  {
    ...common,
    refuted: (config) => {
      if ((needsTraitor(config) || hasDisjointQuorums(config)) && config.lies >= 2)
        return 'the Byzantine node completes the quorum of one process only'
      return undefined
    },
  },
)

export const reliableBroadcastSuite = catalogueSuite(
  reliableBroadcast,
  [
    agreement,
    integrity,
    validity,
    totality,
    sometimes('every correct process delivers', (view) => !deliveries(view).includes(null), {
      only: (config) => !needsTraitor(config) || config.lies >= 3,
    }),
  ],
  {
    summary: "Bracha's broadcast with one Byzantine node: correct with 3f + 1 nodes, blocked or inconsistent with 3f",
    exhaustive: {
      'four-nodes': {},
      'two-lies': { fields: { lies: 2 } },
      'correct-sender': {},
      'three-nodes': {},
      'three-nodes-small-quorums': {},
    },
    variants: [
      {
        variant: trustsOneReady,
        caughtBy: integrity.name,
        config: 'correct-sender',
        about: 'a single ready makes a process ready, although it may come from the Byzantine node',
        fix: 'wait for f + 1 readies, of which at least one is from a correct process',
        exhaustive: { 'correct-sender': {} },
      },
      {
        variant: deliversOnEchoes,
        caughtBy: totality.name,
        config: 'four-nodes',
        about: 'a process delivers after a quorum of echoes, which the other processes may never see',
        fix: 'deliver only after 2f + 1 readies, which make every correct process ready',
        exhaustive: { 'four-nodes': {} },
      },
    ],
  },
)
