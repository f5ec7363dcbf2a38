import { expect, onTestFinished, test, vi } from 'vitest'
import { SearchSlot } from '../../explore/exhaustive/index.js'
import { createModelJobHandler } from './jobs.js'

const jobOf = (states: number) => ({
  type: 'bounded' as const,
  target: {
    reference: { file: null, suite: 'two-phase-commit', variant: null },
    config: { participants: 3 },
    faults: { crash: 1, restart: 1 },
    scheduler: 'portfolio',
    properties: ['no participant commits while another aborts'],
  },
  states,
  restrictionStates: 0,
  skipsSymbolic: true,
})

test('a worker continues its own search, and another one gets the same answer', async () => {
  const open = vi.spyOn(SearchSlot.prototype, 'open')
  onTestFinished(() => open.mockRestore())
  const context = { shouldStop: () => false, onProgress: () => {} }
  const second = { ...jobOf(300), turns: { earlier: [jobOf(60)], hasNext: false } }
  const owner = createModelJobHandler()
  await owner({ ...jobOf(60), turns: { earlier: [], hasNext: true } }, context)
  const answer = await owner(second, context)
  expect(open).toHaveBeenCalledTimes(2)
  expect(open.mock.results[1]!.value === open.mock.results[0]!.value).toBe(true)

  expect(await createModelJobHandler()(second, context)).toEqual(answer)
  expect(open).toHaveBeenCalledTimes(4)
})
