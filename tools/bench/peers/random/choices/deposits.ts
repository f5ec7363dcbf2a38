/** A contract shares each deposit among the earlier investors. Unless it is `fixed`, it keeps the remainder. `deposits.qnt` is the same. */
import { anyValue, between, choose, each, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'

const USERS = ['alice', 'bob', 'carol', 'dave'] as const
const LEAST = 10 ** 12

const { machine, forSome } = variables((_: { fixed: boolean }) => ({
  balance: each(USERS, anyValue<number>()),
  reward: each(USERS, anyValue<number>()),
  shares: each(USERS, anyValue<number>()),
  held: anyValue<number>(),
}))

const deposits = machine({
  name: 'deposits',
  configs: { bug: { fixed: false }, correct: { fixed: true } },
  init: () => ({ balance: 100 * LEAST, reward: 0, shares: (user) => (user === 'alice' ? 1 : 0), held: 0 }),
  actions: ({ fixed }) => ({
    Invest: forSome(USERS, (user) => ({ balance, reward, shares, held }) => {
      const amount = choose('amount', between(LEAST, balance.get(user)))
      const total = USERS.reduce((sum, each) => sum + shares.get(each), 0)
      const share = Math.floor(amount / total)
      const paid = fixed ? share * total : amount
      return {
        balance: balance.set(user, balance.get(user) - paid),
        reward: (each) => reward.get(each) + share * shares.get(each),
        shares: shares.set(user, shares.get(user) + 1),
        held: held + paid,
      }
    }),
    Withdraw: forSome(USERS, (user) => ({ balance, reward, held }) => ({
      balance: balance.set(user, balance.get(user) + reward.get(user)),
      reward: reward.set(user, 0),
      held: held - reward.get(user),
    })),
  }),
})

export const checks = machineSuite(deposits, [
  always('no leftovers', ({ reward, held }) => USERS.reduce((sum, user) => sum + reward.get(user), 0) === held),
])
