/** Processes that store Records under a constraint. Release 0.4.0 searched it for a text report, with `--states 60`. */
import { always } from 'faultline'
import { anyValue, each, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
import { List, Record } from 'immutable'

const IDS = ['a', 'b']
const Letter = Record({ number: 0 })
const { machine, sequence } = variables(() => ({
  box: each(IDS, anyValue<List<ReturnType<typeof Letter>>>()),
  sent: anyValue<number>(),
}))

const mailbox = machine({
  name: 'mailbox',
  configs: { default: {} },
  init: () => ({ box: List(), sent: 0 }),
  constraint:
    () =>
    ({ sent }) =>
      sent <= 12,
  processes: () => ({
    friend: sequence({
      for: IDS,
      locals: { read: 0 },
      steps: {
        Write: ({ box, sent, self }) => {
          const other = self === 'a' ? 'b' : 'a'
          return { box: box.set(other, box.get(other).push(Letter({ number: sent + 1 }))), sent: sent + 1 }
        },
        Read: ({ box, self }) => {
          const letter = box.get(self).first()
          return (
            letter !== undefined && { box: box.set(self, box.get(self).shift()), read: letter.number, goto: 'Write' }
          )
        },
      },
    }),
  }),
})

export const checks = machineSuite(mailbox, [
  always('no letter is invented', ({ read, sent }) => IDS.every((id) => read.get(id) <= sent)),
  always('the boxes stay small', ({ box }) => IDS.every((id) => box.get(id).size <= 2)),
])
