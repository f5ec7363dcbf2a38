/** Worker threads start only when needed, because starting one takes as long as many commands. */
import { expect, test } from 'vitest'
import { faultline, fileWith } from '../run.js'

/** A preload script that logs every worker start to standard error. */
const WORKER_LOGGER = `
const threads = require('node:worker_threads')
const { Worker } = threads
threads.Worker = class extends Worker {
  constructor(...given) {
    super(...given)
    process.stderr.write('a worker starts\\n')
  }
}
require('node:module').syncBuiltinESMExports()
`

test('a usage error starts no worker', async () => {
  const env = { NODE_OPTIONS: `--require=${fileWith(WORKER_LOGGER, 'telltale.cjs')}` }
  const refused = [
    'exhaust specs/die-hart',
    'check two-phase-comit',
    'exhaust nowhere.ts',
    'exhaust specs/die-hard --deep',
  ]
  for (const args of refused) {
    const { code, stderr } = await faultline(args, { env })
    expect(code, args).toBe(254)
    expect(stderr, args).not.toContain('a worker starts')
  }
  const { stderr } = await faultline('exhaust specs/die-hard', { env })
  expect(stderr).toContain('a worker starts')
})
