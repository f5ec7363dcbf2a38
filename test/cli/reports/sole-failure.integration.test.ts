/** A report that fails by one property ends near its diagram, and loses nothing that the reader must know. */
import { describe, expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { fileWith, folder, model, quickly } from '../run.js'

const ONCE = "always('charged once', ({ nodes }) => nodes.bank[0].charges <= 1)"
const NOT_NEGATIVE = "always('not negative', ({ nodes }) => nodes.bank[0].charges >= 0)"

/** The shop retries, and the bank charges again. */
const checking = (...properties: string[]): string =>
  fileWith(
    `import { always, suite, vocabulary } from 'faultline'
    import { Record } from 'immutable'
    const { role, next, send, setTimer, protocol } = vocabulary()
    const [Shop, Bank] = [Record({}), Record({ charges: 0 })]
    const charge = send('bank', { type: 'charge' })
    const shop = role({ init: () => next(Shop(), charge, setTimer('retry')), timeout: { retry: (state) => next(state, charge) } })
    const bank = role({ init: () => Bank(), receive: { charge: (state) => next(state.set('charges', state.charges + 1)) } })
    const payments = protocol({
      name: 'payments', roles: { shop, bank }, cluster: () => ({ shop: 1, bank: 1 }), configs: { default: {} }, workload: () => [],
    })
    export const checks = suite(payments, [${properties.join(', ')}])`,
    'payments.ts',
  )

/** The second empty line of a report is the first after its diagram. */
function linesAfterDiagram(report: string): string[] {
  expect(report).toMatch(/^✗ VIOLATED/)
  const lines = report.trimEnd().split('\n')
  return lines.slice(lines.indexOf('', lines.indexOf('') + 1))
}

async function expectBrief(args: string | readonly string[], cwd = folder()): Promise<string> {
  const { code, stdout, stderr } = await quickly(args, { cwd })
  expect(code, stderr).toBe(1)
  expect(linesAfterDiagram(stdout).length, stdout).toBeLessThanOrEqual(12)
  expect(stdout).toMatch(/^again: faultline replay /m)
  expect(stdout).not.toMatch(/\brun \d|acceptedAnomalies/)
  return stdout
}

describe.each(['check', 'exhaust'])('%s', (command) => {
  test('has no table and no scope if nothing passed, and --verbose has both', async () => {
    const file = checking(ONCE)
    const report = await expectBrief([command, file])
    expect(report).not.toMatch(/violated in|Scope|Assumes|Checked/)
    expect(report).toMatch(/\n\n✗ Failed: payments \(default\) violates 'charged once'\.\n$/)
    const { stdout } = await quickly([command, file, '--verbose'])
    expect(stdout).toMatch(/violated in 3 steps.*\nScope .*\nAssumes .*\nChecked /s)
  })

  test('keeps the table of two failures, without a scope', async () => {
    const { stdout } = await quickly([command, checking(ONCE, ONCE.replace('charged once', 'at most one'))])
    expect(stdout.match(/violated in 3 steps/g)).toHaveLength(2)
    expect(stdout).not.toMatch(/Scope|Assumes|Checked|\(run \d/)
  })
})

test('a pass beside the failure comes with its scope, or not at all', async () => {
  expect(await expectBrief(['check', checking(ONCE, NOT_NEGATIVE)])).toMatch(/✓ not negative .*\nScope .*\nAssumes /)
  const passes = [1, 2, 3, 4].map((n) => NOT_NEGATIVE.replace('not negative', `not negative ${n}`))
  const crowded = await expectBrief(['check', checking(ONCE, ...passes)])
  expect(crowded).not.toMatch(/✓|Scope/)
  expect(crowded).toContain('--verbose lists the results of the other properties.')
})

test('a property that could not have failed keeps its row beside the failure', async () => {
  const { stdout } = await quickly(['check', checking(ONCE, "always('blind', () => true)")])
  expect(stdout).toMatch(/\? blind +always\s+unknown: vacuous/)
})

test('a saved failure that still fails is named within the limit', async () => {
  const [file, cwd] = [checking(ONCE), folder()]
  await expectBrief(['check', file], cwd)
  expect(await expectBrief(['check', file], cwd)).toContain('charged-once.json still fails')
})

test('a failure of liveness, and one of a machine, are as brief', async () => {
  await expectBrief(['exhaust', `${model('beacon.ts')}/beacon`])
  await expectBrief('check specs/die-hard')
})

test('only --verbose says how to give up a guarantee, and then on one line, even on a narrow terminal', {
  tags: ['long'],
}, async () => {
  const name = "a replica's value reflects its own updates, and some of the others"
  const file = fileWith(
    `import { suite, vocabularyOf } from 'faultline'
    import { crdtDelta, stateBased } from 'faultline/models/crdts'
    import { propertiesOf } from 'faultline/properties'
    const forgetful = vocabularyOf(crdtDelta).variant(crdtDelta, 'forgetful', ({ replica }) => ({
      replica: { receive: { delta: (state, message, context) =>
        replica.receive.delta(state.set('content', stateBased[context.config.dataType].initial), message, context) } },
    }))
    export const checks = suite(forgetful, propertiesOf(crdtDelta, "${name}"))`,
    'forgetful.ts',
  )
  const command = ['check', file, '--config', 'g-counter', '--quick', '--bail']
  await expectBrief(command)
  const { stdout } = await quickly([...command, '--verbose'], { columns: 80 })
  expect(stdout).toContain(`acceptedAnomalies: { "${name}": { 'g-counter': 'your reason' } }`)
})

test.for([
  ['check kafka --bail', 'min.insync.replicas=2 (now 1), acks=all (now 1)'],
  ['check mysql', 'try it: faultline check'],
  ['exhaust semi-synchronous --config asynchronous', 'Expected of this configuration'],
  ['check raft/reads-without-asking --quick', 'Fix: Commit an entry'],
  [`check ${model('worlds.ts')}/bug --quick`, 'in a generated world. It was found with 4 participants.'],
  [`check ${model('attempts.ts')}/fifth --quick`, 'are raised. It was found with 5 timeouts.'],
] as const)('%s is as brief, and keeps what the reader needs', { tags: ['long'] }, async ([command, needed]) => {
  expect(flowed(await expectBrief(command))).toContain(needed)
})
