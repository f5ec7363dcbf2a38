/**
 * The saga's participants. Each deduplicates by order id: a repeated command gets a reply but has no further effect,
 * and a step is permanently rejected once its compensation has arrived.
 */
import { Map, Record } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { type Compensation, type Context, type Step, type Task, words } from './messages.js'

const { role, next, choose, send } = words

/** `never`: the compensation arrived before the step. */
export type Charge = 'charged' | 'refused' | 'refunded' | 'never'
export type Ticket = 'reserved' | 'refused' | 'released' | 'never' | 'cooking'
export type Assignment = 'assigned' | 'refused'

interface Command {
  readonly from: NodeId
  readonly order: string
}
const done = ({ from, order }: Command, task: Task) => send(from, { type: 'done', task, order })
const refused = ({ from, order }: Command, task: Step, reason: string) =>
  send(from, { type: 'refused', task, order, reason })

/** The reply to a compensation that fails, or `null` if the configuration lets this attempt only succeed. */
function failure(
  { from, order, failures = 0 }: Command & { failures?: number },
  task: Compensation,
  { config }: Context,
) {
  return failures < (config.compensationFailures ?? 0) ? send(from, { type: 'failed', task, order, failures }) : null
}

const Payment = Record({ role: 'payment' as const, wallet: 0, charges: Map<string, Charge>() })
export type Payment = ReturnType<typeof Payment>

const withCharge = (state: Payment, order: string, charge: Charge): Payment => state.setIn(['charges', order], charge)

export const chargeWallet = (state: Payment, command: Command, amount: number) =>
  next(withCharge(state.set('wallet', state.wallet - amount), command.order, 'charged'), done(command, 'charge'))

export const refundWallet = (state: Payment, command: Command, amount: number) =>
  next(withCharge(state.set('wallet', state.wallet + amount), command.order, 'refunded'), done(command, 'refund'))

export const payment = role({
  init: ({ config }) => Payment({ wallet: config.wallet }),
  durable: ['wallet', 'charges'],
  receive: {
    charge: (state, command, { config }) => {
      const known = state.charges.get(command.order)
      if (known === 'charged') return next(state, done(command, 'charge'))
      if (known !== undefined) return next(state, refused(command, 'charge', `order is ${known} already`))
      if (state.wallet < command.amount)
        return next(withCharge(state, command.order, 'refused'), refused(command, 'charge', 'not enough money'))
      const blocked = next(withCharge(state, command.order, 'refused'), refused(command, 'charge', 'wallet blocked'))
      const charged = chargeWallet(state, command, command.amount)
      return config.mayRefuse.includes('charge') ? choose({ charged, 'wallet blocked': blocked }) : charged
    },
    refund: (state, command, context) => {
      const known = state.charges.get(command.order)
      if (known !== 'charged')
        return next(known === undefined ? withCharge(state, command.order, 'never') : state, done(command, 'refund'))
      const refunded = refundWallet(state, command, context.config.price)
      const failed = failure(command, 'refund', context)
      return failed === null ? refunded : choose({ refunded, 'refund fails': next(state, failed) })
    },
  },
})

const Restaurant = Record({ role: 'restaurant' as const, tickets: Map<string, Ticket>() })
export type Restaurant = ReturnType<typeof Restaurant>

const withTicket = (state: Restaurant, order: string, ticket: Ticket): Restaurant =>
  state.setIn(['tickets', order], ticket)

const countTaken = ({ tickets }: Restaurant): number =>
  tickets.count((ticket) => ticket === 'reserved' || ticket === 'cooking')

export const restaurant = role({
  init: () => Restaurant(),
  durable: ['tickets'],
  receive: {
    reserve: (state, command, { config }) => {
      const known = state.tickets.get(command.order)
      if (known === 'reserved' || known === 'cooking') return next(state, done(command, 'reserve'))
      if (known !== undefined) return next(state, refused(command, 'reserve', `order is ${known} already`))
      const reserved = next(withTicket(state, command.order, 'reserved'), done(command, 'reserve'))
      const soldOut = next(withTicket(state, command.order, 'refused'), refused(command, 'reserve', 'sold out'))
      if (countTaken(state) >= (config.stock ?? Infinity)) return soldOut
      return config.mayRefuse.includes('reserve') ? choose({ reserved, 'sold out': soldOut }) : reserved
    },
    release: (state, command, context) => {
      const known = state.tickets.get(command.order)
      const after = known === 'reserved' ? 'released' : known === undefined ? 'never' : known
      const released = next(withTicket(state, command.order, after), done(command, 'release'))
      const failed = known === 'reserved' ? failure(command, 'release', context) : null
      return failed === null ? released : choose({ released, 'release fails': next(state, failed) })
    },
    /** Cannot fail, because the items are reserved. */
    cook: (state, command) => next(withTicket(state, command.order, 'cooking'), done(command, 'cook')),
  },
})

const Logistics = Record({ role: 'logistics' as const, assignments: Map<string, Assignment>() })
export type Logistics = ReturnType<typeof Logistics>

const withAssignment = (state: Logistics, order: string, assignment: Assignment): Logistics =>
  state.setIn(['assignments', order], assignment)

export const logistics = role({
  init: () => Logistics(),
  durable: ['assignments'],
  receive: {
    /** The pivot: an assignment cannot be compensated. */
    assign: (state, command, { config }) => {
      const known = state.assignments.get(command.order)
      const assigned = next(withAssignment(state, command.order, 'assigned'), done(command, 'assign'))
      const failed = next(
        withAssignment(state, command.order, 'refused'),
        refused(command, 'assign', 'no partner nearby'),
      )
      if (known !== undefined) return known === 'assigned' ? assigned : failed
      return config.mayRefuse.includes('assign') ? choose({ assigned, 'no partner': failed }) : assigned
    },
  },
})
