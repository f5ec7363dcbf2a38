/** Liveness under a machine's constraint, as the command line reports it. */
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { fileWith, quickly, reloading } from '../run.js'

/** A server that answers numbered requests. `actions` adds to what it does with one that was sent. */
const server = (actions: string, last = 3) => `
import { anyValue, oneOf, variables } from 'faultline/machine'
import { leadsTo, machineSuite } from 'faultline/properties'
const { machine } = variables(() => ({ id: anyValue(), phase: oneOf('idle', 'sent', 'held') }))
const requests = machine({
  name: 'requests', configs: { only: {} }, init: () => ({ id: 0, phase: 'idle' }),
  constraint: () => ({ id }) => id <= ${last},
  actions: () => ({ Send: ({ id, phase }) => phase === 'idle' && { id: id + 1, phase: 'sent' }, ${actions} }),
})
export const checks = machineSuite(requests, [leadsTo('answered', ({ phase }) => phase === 'sent', ({ phase }) => phase === 'idle', {
  fairness: { weak: Object.keys(requests.definition.actions({})) },
})])`

const ANSWER = "Answer: ({ phase }) => phase === 'sent' && { phase: 'idle' },"
const PASS_ROUND = `${ANSWER} Hold: ({ id, phase }) => phase === 'sent' && id === 2 && { phase: 'held' },
  Retry: ({ phase }) => phase === 'held' && { phase: 'sent' },`
const RENUMBER = `${ANSWER} Hold: ({ phase }) => phase === 'sent' && { phase: 'held' },
  Retry: ({ id, phase }) => phase === 'held' && { id: id + 1, phase: 'sent' },`

async function run(command: string, cwd: string) {
  const { code, stdout } = await quickly(command.split(' '), { cwd })
  return { code, text: stdout.replace(/\s+/g, ' ') }
}
const folderWith = (source: string): string => dirname(fileWith(source, 'model.ts'))

test.each(['check', 'exhaust'])('%s passes a design whose runs leave only between requests', async (command) => {
  const { code, text } = await run(`${command} model.ts`, folderWith(server(ANSWER)))
  expect(text).toContain('Not checked liveness beyond the constraint')
  expect(text).toMatch(/reachable states? within the constraint|states within the constraint/)
  expect(code).toBe(0)
})

test.each([
  ['exhaust model.ts', 3],
  ['check model.ts --quick', 3],
  // The search ends before the constraint, and only the probe of progress reaches it.
  ['exhaust model.ts --states 20', 8],
])('%s does not pass a livelock that counts, up to %i', async (command, last) => {
  const { code, text } = await run(command, folderWith(server(RENUMBER, last)))
  expect(text).toContain("within the constraint, but 'Retry' leaves it while a run is still waiting")
  expect(code).toBe(2)
})

test('a quick check makes no further round for a pass that cannot come', async () => {
  const cwd = folderWith(server(RENUMBER.replace('id: id + 1', 'id: id + 1e7'), 1e6))
  const { code, text } = await run('check model.ts --quick', cwd)
  expect(text).toMatch(/'Retry' leaves it .*; searched up to 2,\d{3} states/)
  expect(code).toBe(2)
})

test('a saved lasso replays, and is rerun until the design is mended', async () => {
  const cwd = folderWith(server(PASS_ROUND))
  expect(await run('check model.ts', cwd)).toMatchObject({ code: 1, text: expect.stringMatching(/Hold.*Retry/) })
  expect((await run('replay faultline-traces/requests.only.answered.json', cwd)).code).toBe(1)
  expect(await run('check model.ts', cwd)).toMatchObject({ code: 1, text: expect.stringContaining('still fails') })
  writeFileSync(join(cwd, 'model.ts'), server(PASS_ROUND.replace("{ phase: 'sent' }", "{ phase: 'idle' }")))
  const mended = await reloading(['check', 'model.ts', '--workers', '1'], { cwd })
  expect(mended).toMatchObject({ code: 0, stdout: expect.stringContaining('no longer fails') })
})
