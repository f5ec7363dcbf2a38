/** The order of late messages matters, although they are declared obsolete. Few runs have the order that violates the property. */
import { always, suite, type ViewOf, vocabulary } from 'faultline'
import { Record } from 'immutable'

const { role, next, send, protocol } = vocabulary<{
  role: 'sender' | 'receiver'
  message: { type: 'digit'; digit: number }
}>()

const Empty = Record({})
const Receiver = Record({ digits: '' })

const digits = protocol({
  name: 'digits',
  roles: {
    sender: role({
      init: () => next(Empty(), ...[1, 2, 3, 4, 5, 6].map((digit) => send('receiver', { type: 'digit', digit }))),
    }),
    receiver: role({
      init: () => Receiver(),
      receive: { digit: (state, { digit }) => next(Receiver({ digits: state.digits + digit })) },
      obsolete: (state) => state.digits.length > 0,
    }),
  },
  cluster: () => ({ sender: 1, receiver: 1 }),
  configs: { default: {} },
  workload: () => [],
})

export const checks = suite(digits, [
  always<ViewOf<typeof digits>>('no rare order', ({ nodes }) => nodes.receiver[0]!.digits !== '415263'),
])
