// A payment with a deadline. The faulty one gives up without voiding the charge.
import { createActor, createMachine, fromPromise, toPromise } from 'xstate'

export const db = ({ disk }) => ({
  charge() {
    disk.payment ??= 'charged'
  },
  cancel() {
    disk.payment = 'void'
  },
})

export function app({ call, config, show }) {
  const request = (method, onDone) => ({ src: fromPromise(() => call('db', method)), onDone })
  const machine = createMachine({
    initial: 'charging',
    states: {
      charging: { invoke: request('charge', 'paid'), after: { 5000: config.fixed ? 'voiding' : 'cancelled' } },
      voiding: { invoke: request('cancel', 'cancelled') },
      paid: { type: 'final' },
      cancelled: { type: 'final' },
    },
  })
  return {
    async pay() {
      const actor = createActor(machine).start()
      await toPromise(actor)
      show.order = actor.getSnapshot().value
    },
  }
}
