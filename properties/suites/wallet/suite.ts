/**
 * Checks the text's claim that linearizable reads prevent a double top-up, and the further conditions that it needs.
 */
import { linearizable, specifications } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { keyIgnored, keyPerTry, wallet } from '../../../models/wallet/index.js'
import { balanceOf } from '../../../models/wallet/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, history, sometimes } from '../../kinds/property.js'
import { canReadWritten, onSomeKey, twoClientsMatch } from '../../oracles/workload.js'

type View = ViewOf<typeof wallet>

/** The total that users intended to top up, counting each request once. */
const intendedTotal = ({ config }: View): number =>
  config.apps.flat().reduce((sum, request) => sum + (request.f === 'add' ? request.value : 0), 0)
const chargedTotal = ({ observers }: View): number => observers.ledger.reduce((sum, amount) => sum + amount, 0)

type Config = View['config']

/** Explains why a user may be charged twice for one top-up. */
function chargedTwiceBecause({ routing, key, retries, impatient, apps }: Config): string | undefined {
  if (key === 'of the wish' || retries === 0 || apps.flat().every(({ f }) => f !== 'add')) return undefined
  if (routing === 'any')
    return 'the queried replica may not have the top-up yet, so the user sees the old balance and retries'
  return impatient
    ? 'a linearizable read does not see a top-up that is still in flight, so the user sees the old balance and retries'
    : undefined
}
/** Whether an app may show a balance that omits a completed top-up. */
const mayReadStale = ({ routing, apps }: Config): boolean =>
  routing === 'any'
    ? canReadWritten(apps)
    : routing === 'sticky' && onSomeKey(apps, (each) => twoClientsMatch(each, /w/, /r/))

const chargedOnce = always<View>('nobody tops up twice', (view) => chargedTotal(view) <= intendedTotal(view), {
  title: 'the user is never charged twice for one top-up',
  remedies: [{ key: 'of the wish' }],
  refuted: chargedTwiceBecause,
  explain: (view) =>
    `The user wanted one top-up of ${intendedTotal(view)} rupees, but the bank was charged ${chargedTotal(view)}: ` +
    `${[...view.observers.ledger.keys()].sort().join(' and ')}.`,
})

const balancesConverge = finallyHolds<View>(
  'in the end every replica shows what was topped up',
  (view) =>
    view.nodes.replica.every(
      (replica) => balanceOf(replica, view.config) === view.config.balance + intendedTotal(view),
    ),
  {
    title: 'every replica eventually shows what was topped up',
    remedies: [{ key: 'of the wish' }],
    refuted: chargedTwiceBecause,
    explain: (view) =>
      `The wallet held ${view.config.balance} rupees, ${intendedTotal(view)} were to be added, and the replicas show ` +
      `${view.nodes.replica.map((replica) => balanceOf(replica, view.config)).join(' and ')}.`,
  },
)

/** An impatient user judges a top-up by the balance alone, which another top-up may have raised. */
function wrongBalanceBecause({ impatient, retries, apps }: Config): string | null | undefined {
  const amountOf = (requests: Config['apps'][number]): number =>
    requests.reduce((sum, request) => sum + (request.f === 'add' ? request.value : 0), 0)
  if (!impatient || retries === 0 || apps.flat().filter(({ f }) => f === 'add').length < 2) return undefined
  const isVisible = apps.some((own) =>
    own.some(
      (request, i) =>
        request.f === 'add' &&
        own[i + 1]?.f === 'read' &&
        amountOf(apps.flat()) - amountOf(own.slice(i)) >= request.value,
    ),
  )
  return isVisible
    ? 'another top-up raises the balance, so an impatient user considers their own complete while it is still in flight'
    : null
}

const staleBecause = (config: Config): string | null | undefined => {
  if (!canReadWritten(config.apps)) return undefined
  const twice = chargedTwiceBecause(config)
  if (twice !== undefined) return twice
  if (!mayReadStale(config)) return wrongBalanceBecause(config)
  return config.routing === 'sticky'
    ? 'the other app uses the other replica, which may not have the top-up yet'
    : 'the idempotency key prevents a double charge, but not stale reads'
}

/** The counter's initial value, which is the `balance` of all named configurations. */
const BALANCE = wallet.definition.configs['any-replica']!.balance
const accountOf = (balance: number) => linearizable(specifications.counter({ initial: balance }))

const atomic = history<View>('after a top-up every node shows the new balance (linearizable)', accountOf(BALANCE), {
  only: ({ balance }) => balance === BALANCE,
  remedies: [{ routing: 'leader' }, { routing: 'leader', key: 'of the wish' }],
  refuted: staleBecause,
})
/** A history checker cannot read the configuration, so other initial balances need a separate invariant. */
const atomicFromElsewhere = always<View>(
  'after a top-up every node shows the new balance, whatever the wallet held',
  ({ history, config }) => accountOf(config.balance).check(history).verdict !== 'invalid',
  {
    title: 'the balance is linearizable for any opening balance',
    only: ({ balance }) => balance !== BALANCE,
    remedies: [{ routing: 'leader' }, { routing: 'leader', key: 'of the wish' }],
    refuted: staleBecause,
    explain: ({ history, config }) => {
      const result = accountOf(config.balance).check(history)
      return result.verdict === 'invalid' ? `The wallet held ${config.balance} rupees: ${result.reason}.` : []
    },
  },
)

const reads = ({ history }: View) => history.filter(({ f, type }) => f === 'read' && type === 'ok').map((e) => e.value)

export const walletSuite = catalogueSuite(
  wallet,
  [
    chargedOnce,
    balancesConverge,
    atomic,
    atomicFromElsewhere,
    sometimes('the new balance is shown', (view) => reads(view).includes(view.config.balance + intendedTotal(view)), {
      title: 'a read returns the new balance',
      only: ({ apps }) => canReadWritten(apps),
    }),
    sometimes('the user tries again', ({ nodes }) => nodes.app.some(({ attempt }) => attempt > 1), {
      title: 'the user retries the top-up',
      only: ({ retries, routing, impatient, apps }) =>
        retries > 0 && (routing === 'any' || impatient) && apps.flat().some(({ f }) => f === 'add'),
    }),
    sometimes(
      'an app shows the old balance after the top-up was answered',
      (view) => {
        const answered = view.history.findIndex(({ f, type }) => f === 'add' && type === 'ok')
        const late = view.history
          .slice(answered)
          .some(({ f, type, value }) => f === 'read' && type === 'ok' && value === view.config.balance)
        return answered >= 0 && late
      },
      { title: 'a read returns the old balance after an acknowledged top-up', only: mayReadStale },
    ),
  ],
  {
    summary:
      'a user who tops up again because the balance shown is stale: linearizable reads are not enough during a top-up, an idempotency key is',
    exhaustive: {
      'any-replica': {},
      linearizable: {},
      'linearizable-slow-answer': {},
      sticky: {},
      'linearizable-with-key': {},
    },
    variants: [
      {
        variant: keyPerTry,
        caughtBy: chargedOnce.name,
        config: 'linearizable-with-key',
        about: 'the app generates a new idempotency key for each attempt',
        fix: 'create the key once for a top-up, and send it with every retry',
        exhaustive: { 'linearizable-with-key': {} },
      },
      {
        variant: keyIgnored,
        caughtBy: chargedOnce.name,
        config: 'linearizable-with-key',
        about: 'the replica receives the idempotency key, but never checks it',
        fix: 'look the key up first, and answer a known one without adding again',
        exhaustive: { 'linearizable-with-key': {} },
      },
    ],
  },
)
