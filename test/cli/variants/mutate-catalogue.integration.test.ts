/**
 * The flagship suites catch or accept every mutant, and a default check catches none of those that they accept.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { check } from '../../../api/check.js'
import { applyMutant, CallRecorder, mutantId } from '../../../explore/analyses/mutation/index.js'
import { catalogue } from '../../../properties/catalogue.js'
import { withProtocol } from '../../../properties/kinds/origin/index.js'
import type { MutateOutput } from '../../../runner/mutate/index.js'
import { tries } from '../../harness/thorough.js'
import { faultline } from '../run.js'

const SMALL = ['idempotent-sink', 'two-phase-commit', 'order-saga']
const LARGE = ['quorum-store', 'multi-leader', 'crdt-state', 'crdt-operations', 'crdt-delta', 'orchestrated-saga']
/** Their mutants take over an hour of CPU time on a slow processor, so they run with the long proofs. */
const LARGEST = ['raft', 'raft-combined']
/** Long enough for the Raft suites on a processor that other tests share. */
const HANG_MS = 4 * 3_600_000

async function expectStrictPass(name: string): Promise<MutateOutput> {
  const { code, stdout, stderr } = await faultline(['mutate', name, '--strict', '--json'], { hangMs: HANG_MS })
  expect(stdout, stderr).not.toBe('')
  const output = JSON.parse(stdout) as MutateOutput
  const open = output.mutants.filter(({ status }) => ['survived', 'undecided', 'timed-out'].includes(status))
  expect([output.reason, open, output.unusedAcceptances, code]).toEqual([undefined, [], [], 0])
  return output
}

test.each(SMALL)(
  'mutate --strict passes on %s, and check catches none of its survivors',
  async (name) => {
    const { mutants, configs } = await expectStrictPass(name)
    const suite = { ...catalogue.find(({ protocol }) => protocol.name === name)!, variants: [] }
    const recorder = new CallRecorder(suite.protocol)
    await check(withProtocol(suite, recorder.protocol), { runs: 400, states: 0 })
    const byId = new Map(recorder.mutants({ crash: 1 }).map((mutant) => [mutantId(mutant), mutant]))
    const cases = mutants
      .filter(({ status }) => status === 'accepted')
      .flatMap(({ id }) => configs.map(({ config }) => ({ id, config })))
    // A default check takes seconds, so only a thorough run has all cases.
    for (const { id, config } of cases.slice(0, tries(1, cases.length))) {
      const protocol = applyMutant(suite.protocol, byId.get(id)!)
      expect((await check(withProtocol(suite, protocol), { config })).asExpected, `${id} in ${config}`).toBe(true)
    }
  },
  HANG_MS,
)

for (const name of [...LARGE, ...LARGEST])
  test(`mutate --strict passes on ${name}`, {
    tags: LARGEST.includes(name) ? ['proof'] : [],
    timeout: HANG_MS,
  }, async () => {
    await expectStrictPass(name)
  })
