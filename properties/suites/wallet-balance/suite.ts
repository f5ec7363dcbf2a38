/** Writing the whole balance: repeating the write doubles nothing, but concurrent top-ups overwrite each other. */
import type { ViewOf } from '../../../kernel/index.js'
import { AMOUNT, OPENING_BALANCE } from '../../../models/wallet-balance/configs.js'
import * as model from '../../../models/wallet-balance/index.js'
import { walletBalance } from '../../../models/wallet-balance/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import type { Past } from '../../kinds/past.js'
import { always, finallyHolds, sometimes } from '../../kinds/property.js'

type View = ViewOf<typeof walletBalance>

const leaderOf = ({ nodes }: View) => nodes.leader[0]!
/** The balance after the top-ups that were begun (`invoke`) or confirmed (`ok`). */
const balanceAfter = ({ history }: View, type: 'invoke' | 'ok'): number =>
  OPENING_BALANCE + AMOUNT * history.filter((event) => event.type === type).length

function writes(view: View, past: Past<View>): string {
  const steps = Array.from({ length: leaderOf(view).version }, (_, i) =>
    past.since((then) => leaderOf(then).version > i),
  )
  return `The balance of ${OPENING_BALANCE} was set ${steps.map((step) => `to ${leaderOf(past.view(step)).balance} ${past.at(step)}`).join(', then ')}.`
}

const notDoubled = always<View>(
  'no top-up is credited twice',
  (view) => leaderOf(view).balance <= balanceAfter(view, 'invoke'),
  {
    remedies: [{ retry: 'same-write' }],
    refuted: ({ retry, reads, topUps, compareAndSet }) => {
      if (retry === 'same-write') return undefined
      if (reads === 'any')
        return 'a stale read makes the user start over, and the second attempt adds to a balance that already has the top-up'
      return topUps > 2 && !compareAndSet ? null : undefined
    },
    explain: (view, past) => [
      writes(view, past),
      `With each top-up of ${AMOUNT} counted once, it would be ${balanceAfter(view, 'invoke')}.`,
    ],
  },
)

const notLost = always<View>(
  'no confirmed top-up is lost',
  (view) => leaderOf(view).balance >= balanceAfter(view, 'ok'),
  {
    remedies: [{ compareAndSet: true }],
    refuted: ({ topUps, compareAndSet }) =>
      topUps > 1 && !compareAndSet
        ? 'two top-ups read the same balance and each writes its own sum, so one overwrites the other, even with linearizable reads'
        : undefined,
    explain: (view, past) => [
      writes(view, past),
      `With all confirmed top-ups of ${AMOUNT} it would be ${balanceAfter(view, 'ok')}.`,
    ],
  },
)

const converges = finallyHolds<View>(
  'the follower ends with the balance of the leader',
  (view) => view.nodes.follower[0]!.balance === leaderOf(view).balance,
  {
    title: "the follower's balance eventually equals the leader's",
    explain: (view, past) => [
      writes(view, past),
      `The follower has received every write and shows ${view.nodes.follower[0]!.balance}.`,
    ],
  },
)

export const walletBalanceSuite = catalogueSuite(
  walletBalance,
  [
    notDoubled,
    notLost,
    converges,
    sometimes('the user retries after a stale read', ({ nodes }) => nodes.app.some(({ isRetry }) => isRetry), {
      only: ({ reads }) => reads === 'any',
    }),
    sometimes('a write is refused', ({ inFlight }) => inFlight.some(({ message }) => message.type === 'conflict'), {
      only: ({ compareAndSet, topUps }) => compareAndSet && topUps > 1,
    }),
    sometimes(
      'every top-up is credited',
      (view) => leaderOf(view).balance === OPENING_BALANCE + AMOUNT * view.config.topUps,
    ),
  ],
  {
    summary:
      'a top-up that writes the whole balance: repeating it is harmless, two at once lose money, compare-and-set repairs that',
    exhaustive: { 'same-write': {}, 'from-the-start': {}, 'two-top-ups': {}, 'compare-and-set': {} },
    variants: [
      {
        variant: model.conflictKeepsBalance,
        caughtBy: notLost.name,
        about: 'after a conflict the app uses the new version number with its old sum',
        fix: 'compute the sum again from the current balance',
        config: 'compare-and-set',
        exhaustive: { 'compare-and-set': {} },
      },
      {
        variant: model.replicatesOutOfOrder,
        caughtBy: converges.name,
        about: 'the follower applies balances as they arrive, so an older one can overwrite a newer one',
        fix: 'apply a balance only if its version is higher than the stored one',
        config: 'compare-and-set',
        exhaustive: { 'compare-and-set': {} },
      },
    ],
  },
)
