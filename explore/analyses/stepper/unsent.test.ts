/** The explorer offers the loss of a message in a crash, and tells what follows from it. */
import { expect, test } from 'vitest'
import type { ScheduledEvent } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/catalogue.js'
import { stepperOf } from './index.js'

const suite = catalogue.find(({ protocol }) => protocol.name === 'order-saga')!
const setting = { variant: null, config: 'dual-write', property: null }

test('a message can be dropped only while its sender is down, and that strands the order', async () => {
  const stepper = stepperOf(suite, { setting, path: [] })
  const path: ScheduledEvent[] = []
  const offered = async (type: ScheduledEvent['type']) =>
    (await stepper.tell(setting, path)).next.filter(({ event }) => event.type === type)
  const take = async (type: ScheduledEvent['type']) => path.push((await offered(type))[0]!.event)

  await take('invoke')
  expect(await offered('drop')).toEqual([])
  await take('crash')
  expect(await offered('drop')).toMatchObject([{ isFault: true, event: { from: 'order', to: 'topic1' } }])
  await take('drop')
  await take('restart')

  const { skipped, violated } = await stepper.tell(setting, path)
  expect(skipped).toEqual([])
  expect(violated).toContainEqual({ property: 'no order is stuck', step: 4 })
  const { steps } = JSON.parse(await stepper.trace(setting, path))
  expect(steps[2].event).toMatchObject({ type: 'drop', message: { type: 'publish' } })
})
