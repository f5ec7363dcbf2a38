/**
 * Consensus by flooding, in two synchronous rounds. That tolerates one crash, but not two. `flooding.qnt` is the same.
 *
 * Source: Attiya & Welch, "Distributed Computing", algorithm 15.
 */
import { choose, each, oneOf, range, subsetOf, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'

const PROCESSES = range(1, 5)
const VALUES = range(1, 7)
const ROUNDS = 2

const { machine } = variables((_: { crashes: number }) => ({
  round: oneOf(...range(0, ROUNDS + 1)),
  known: each(PROCESSES, subsetOf(VALUES)),
  crashed: subsetOf(PROCESSES),
}))

const flooding = machine({
  name: 'flooding',
  configs: { bug: { crashes: 2 }, correct: { crashes: 1 } },
  init: () => ({ round: 0, known: [], crashed: [] }),
  actions: ({ crashes }) => ({
    Propose: ({ round }) => round === 0 && { round: 1, known: () => [choose('proposal', VALUES)] },
    // At most one process crashes in a round, and only some of the others hear from it. 0 stands for none.
    Exchange: ({ round, known, crashed }) => {
      if (round < 1 || round > ROUNDS) return false
      const alive = PROCESSES.filter((p) => !crashed.has(p))
      const crashing = choose('crashing', crashed.size < crashes ? [0, ...alive] : [0])
      const reached = PROCESSES.filter(() => choose('is reached', [false, true]))
      const sendersTo = (p: number) => alive.filter((sender) => sender !== crashing || reached.includes(p))
      return {
        round: round + 1,
        known: (p) => [p, ...sendersTo(p)].flatMap((sender) => [...known.get(sender)]),
        crashed: crashing === 0 ? crashed : crashed.add(crashing),
      }
    },
  }),
})

export const checks = machineSuite(flooding, [
  always('agreement', ({ round, known, crashed }) => {
    if (round <= ROUNDS) return true
    return new Set(PROCESSES.filter((p) => !crashed.has(p)).map((p) => Math.min(...known.get(p)))).size === 1
  }),
])
