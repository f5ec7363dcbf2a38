/** Regression test: reading a variable must not capture a stack trace, which would dominate the time of a search. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { each, MachineSystem, type MachineView, oneOf, range, subsetOf, variables } from './index.js'

test('a property that reads many fields, and looks up equal objects, takes no stack trace', () => {
  const keys = range(1, 20)
  const { machine } = variables(() => ({
    phase: each(keys, oneOf('idle', 'busy')),
    sent: subsetOf(keys.map((key) => ({ key }))),
    peers: each(keys, subsetOf([1, 2])),
  }))
  const system = new MachineSystem(
    machine({
      name: 'wide',
      configs: { one: {} },
      init: () => ({ phase: 'idle', sent: [], peers: [] }),
      actions: () => ({}),
    }),
  )
  const holds = system.told("property 'quiet'", ({ phase, sent, peers }: MachineView<ReturnType<typeof machine>>) =>
    keys.every((key) => phase.get(key) === 'idle' && !sent.has({ key }) && !peers.get(key).has(1)),
  )
  system.initial((words) => {
    holds([...words])
    const captures = vi.spyOn(Error, 'captureStackTrace')
    onTestFinished(() => captures.mockRestore())
    expect(holds([...words])).toMatchObject({ answer: true, read: { length: 60 } })
    expect(captures).not.toHaveBeenCalled()
  })
  expect.assertions(2)
})
