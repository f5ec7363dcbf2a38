/** A bank that recognises exactly as many copies of a charge as the budgets allow. */
import { always, suite, type ViewOf, vocabulary } from 'faultline'
import { Record } from 'immutable'

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'shop' | 'bank'
  message: { type: 'charge' }
  timer: 'retry'
}>()
const [Shop, Bank] = [Record({}), Record({ copies: 0 })]
const charge = (state: ReturnType<typeof Shop>) => next(state, send('bank', { type: 'charge' }), setTimer('retry'))

function payments(name: string, timeout: number, duplication: number, copiesMax = Infinity) {
  const receiveCharge = (state: ReturnType<typeof Bank>) => {
    if (state.copies === copiesMax) throw new Error('too many copies')
    return next(state.set('copies', state.copies + 1))
  }
  const made = protocol({
    name,
    roles: {
      shop: role({ init: () => charge(Shop()), timeout: { retry: charge } }),
      bank: role({ init: () => Bank(), receive: { charge: receiveCharge } }),
    },
    cluster: () => ({ shop: 1, bank: 1 }),
    configs: { default: {} },
    workload: () => [],
    faults: { duplication },
    bounds: { timeout },
  })
  const tolerated = 1 + timeout + duplication
  return suite(made, [
    always<ViewOf<typeof made>>('charged at most once', ({ nodes }) => nodes.bank[0]!.copies <= tolerated),
  ])
}

export const oneRetry = payments('one-retry', 1, 0)
export const noRetry = payments('no-retry', 0, 0)
export const oneCopy = payments('one-copy', 0, 1)
export const throwing = payments('throwing', 1, 0, 2)
