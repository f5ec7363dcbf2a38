/** Safra's detection of termination on a ring, with a bag of messages in a Map. With the bug, a receiver does not turn black. */
import { anyValue, choose, range, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
import { Record, Map as ValueMap, Set as ValueSet } from 'immutable'

const Message = Record({ from: 0, to: 0 })
const Token = Record({ at: 0, sum: 0, isBlack: false })
type Token = ReturnType<typeof Token>

const isDetected = (
  token: Token,
  active: ValueSet<number>,
  black: ValueSet<number>,
  balance: ValueMap<number, number>,
) => token.at === 0 && !token.isBlack && !active.has(0) && !black.has(0) && token.sum + balance.get(0)! === 0

const { machine, forSome } = variables((_: { nodes: number; maxSent: number; hasBug: boolean }) => ({
  active: anyValue<ValueSet<number>>(),
  black: anyValue<ValueSet<number>>(),
  balance: anyValue<ValueMap<number, number>>(),
  token: anyValue<Token>(),
  sent: anyValue<number>(),
  network: anyValue<ValueMap<ReturnType<typeof Message>, number>>(),
}))

const termination = machine({
  name: 'termination',
  configs: { default: { nodes: 3, maxSent: 2, hasBug: false } },
  init: ({ nodes }) => ({
    active: ValueSet(range(0, nodes - 1)),
    black: ValueSet(),
    balance: ValueMap(range(0, nodes - 1).map((n) => [n, 0])),
    token: Token({ isBlack: true }),
    sent: 0,
    network: ValueMap(),
  }),
  actions: ({ nodes, maxSent, hasBug }) => {
    const all = range(0, nodes - 1)
    return {
      Send: forSome(all, (from) =>
        forSome(
          all.filter((to) => to !== from),
          (to) =>
            ({ active, balance, sent, network }) =>
              active.has(from) &&
              sent < maxSent && {
                sent: sent + 1,
                balance: balance.set(from, balance.get(from)! + 1),
                network: network.update(Message({ from, to }), 0, (copies) => copies + 1),
              },
        ),
      ),
      Receive: ({ active, black, balance, network }) => {
        const m = choose('m', [...network.keys()])
        const copies = network.get(m)!
        return {
          network: copies > 1 ? network.set(m, copies - 1) : network.delete(m),
          balance: balance.set(m.to, balance.get(m.to)! - 1),
          active: active.add(m.to),
          black: hasBug ? black : black.add(m.to),
        }
      },
      Rest: forSome(
        all,
        (n) =>
          ({ active }) =>
            active.has(n) && { active: active.delete(n) },
      ),
      Pass: ({ active, black, balance, token }) => {
        const n = token.at
        if (active.has(n) || isDetected(token, active, black, balance)) return false
        const passed =
          n === 0
            ? Token({ at: nodes - 1 })
            : Token({ at: n - 1, sum: token.sum + balance.get(n)!, isBlack: token.isBlack || black.has(n) })
        return { token: passed, black: black.delete(n) }
      },
    }
  },
})

export const checks = machineSuite(termination, [
  always(
    'what is detected has terminated',
    ({ active, black, balance, token, network }) =>
      !isDetected(token, active, black, balance) || (active.isEmpty() && network.isEmpty()),
  ),
])
