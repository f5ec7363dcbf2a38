/** The commands take a workload with `anyOf`, and give counterexamples with a listed one. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Trace } from '../../../traces/index.js'
import { projectWith as projectWithFiles } from '../check-projects.js'
import { quickly } from '../run.js'
import { projectWith, runShards } from '../sharded.js'

const MODEL = 'open-register.ts'
const SMALL = '--runs 200 --workers 1'

function savedTraceIn(cwd: string, folder = '.faultline'): { readonly path: string; readonly trace: Trace } {
  const path = join(folder, readdirSync(join(cwd, folder)).find((name) => name.endsWith('.json'))!)
  return { path, trace: JSON.parse(readFileSync(join(cwd, path), 'utf8')) }
}

test('a counterexample lists the operations that it needs, replays, and is found again from the saved file', async () => {
  const cwd = projectWith(MODEL)
  const found = await quickly(`check ${MODEL} --config local ${SMALL} --verbose`, { cwd })
  expect(found.code, found.stderr).toBe(1)
  expect(found.stdout.replaceAll(/\s+/g, ' ')).toContain('reduced to 1 of 27 workloads')
  const { path, trace } = savedTraceIn(cwd)
  expect(trace.steps).toHaveLength(3)
  expect(trace.workload!.operations.flat()).toHaveLength(2)
  expect(trace.workload!.operations.flat()).toContainEqual({ f: 'read', from: 'backup' })
  expect((await quickly(`replay ${path}`, { cwd })).stdout).toContain("reproduced: 'linearizable' is violated")
  const again = await quickly(`check ${MODEL} --config local --runs 1 --guided 0 --states 0 --workers 1`, { cwd })
  expect(again.code, again.stderr).toBe(1)
  expect(again.stdout).toContain(`${path} still fails`)
})

test('a proof follows a script, and a witness has a listed workload', async () => {
  const cwd = projectWith(MODEL)
  const passed = await quickly(`check ${MODEL} --config forwarding ${SMALL} --verbose`, { cwd })
  expect(passed.code, passed.stdout + passed.stderr).toBe(0)
  expect(passed.stdout).toMatch(/linearizable +history +proved/)
  expect(passed.stdout).toMatch(/a write, and then a read +script +followed/)
  const args = ['check', MODEL, '--config', 'forwarding', ...SMALL.split(' '), '--show', '3 is read']
  expect((await quickly(args, { cwd })).code).toBe(0)
  expect(savedTraceIn(cwd, 'faultline-traces').trace.workload!.operations[1]).toEqual([{ f: 'write', value: 3 }])
})

test('symmetry and symbolic search agree with the plain search', async () => {
  const cwd = projectWith(MODEL)
  const search = async (flags: string) => {
    const { stdout, stderr } = await quickly(`exhaust ${MODEL} --config forwarding --workers 1 --json ${flags}`, {
      cwd,
    })
    expect(stdout, stderr).not.toBe('')
    return JSON.parse(stdout) as { readonly verdict: string; readonly distinct: number }
  }
  const [reduced, plain] = [await search('--reductions all'), await search('--reductions none')]
  expect([reduced.verdict, plain.verdict]).toEqual(['valid', 'valid'])
  expect(reduced.distinct).toBeLessThan(plain.distinct)
  expect(await search('--search symbolic')).toMatchObject({ verdict: 'valid', distinct: plain.distinct })
})

test('merged shards find the violation', async () => {
  const cwd = projectWith(MODEL)
  const { results } = await runShards(`check ${MODEL} --config local ${SMALL}`, 2, cwd)
  const merged = await quickly(['merge', results], { cwd })
  expect(merged.code, merged.stderr).toBe(1)
  expect(savedTraceIn(cwd).trace.workload!.of.workloads).toBe(27)
})

test('generated scenarios keep an entry whole', async () => {
  const varied = await quickly(`check ${MODEL} --config forwarding --vary --scenarios 12 ${SMALL}`, {
    cwd: projectWith(MODEL),
  })
  expect(varied.code, varied.stdout + varied.stderr).toBe(0)
})

const withShippedProperties = (changes: string): string => `
import { suite, vocabularyOf } from 'faultline'
import { quorumStore } from 'faultline/models/quorum-store'
import { propertiesOf } from 'faultline/properties'
const any = (value) => ({ anyOf: [{ f: 'read', key: 'x' }, { f: 'write', key: 'x', value }] })
const clients = [[any(1), any(2)], [any(3)]]
const mine = quorumStore.definition.configs['write-all']
const store = vocabularyOf(quorumStore).protocol({ ...quorumStore.definition, name: 'store', ${changes} })
export const checks = suite(store, propertiesOf(quorumStore))
`

test.each([
  [
    'in its configuration',
    'configs: { mine: { ...mine, clients } }',
    /config\.clients\[0\]\[0\]: expected one operation/,
  ],
  [
    'in place of its clients',
    'configs: { mine }, workload: () => clients',
    /expected the workload to be config\.clients/,
  ],
  [
    'that it derives from its clients',
    'configs: { mine }, workload: ({ clients }) => clients.map((each, c) => each.map((_, i) => any(10 * c + i)))',
    /expected the workload to be config\.clients/,
  ],
])('a suite that reads its operations refuses anyOf %s', async (_, changes, message) => {
  const cwd = projectWithFiles({})
  writeFileSync(join(cwd, 'model.js'), withShippedProperties(changes))
  const { code, stdout, stderr } = await quickly(`check model.js ${SMALL}`, { cwd })
  expect(code).not.toBe(0)
  expect((stdout + stderr).replaceAll(/\s+/g, ' ')).toMatch(message)
})

test('a shipped suite refuses anyOf in --config', async () => {
  const clients = [
    [
      {
        anyOf: [
          { f: 'read', key: 'x' },
          { f: 'write', key: 'x', value: 1 },
        ],
      },
    ],
  ]
  const { code, stdout, stderr } = await quickly(['check', 'quorum-store', '--config', JSON.stringify({ clients })])
  expect(code).not.toBe(0)
  expect(stdout + stderr).toContain('anyOf')
})

test('a simulation refuses anyOf', async () => {
  const cwd = projectWithFiles({
    'counter.js': `
      import { simulation } from 'faultline/simulation'
      export const counter = simulation({
        name: 'counter',
        file: import.meta.url,
        cluster: { app: 1 },
        roles: { app: () => ({ read: async () => 0, reset: async () => 0 }) },
        workload: [[{ anyOf: [{ f: 'read' }, { f: 'reset' }] }]],
      })`,
    'counter.check.js': `
      import { always, suite } from 'faultline'
      import { counter } from './counter.js'
      export const checks = suite(counter, [always('true', () => true)])`,
  })
  const { code, stdout, stderr } = await quickly(`check counter.check.js ${SMALL}`, { cwd })
  expect(code).not.toBe(0)
  expect((stdout + stderr).replaceAll(/\s+/g, ' ')).toContain('expected a workload of listed operations, got anyOf')
})

const VARIANTS = `
import { history, suite, vocabularyOf } from 'faultline'
import { linearizable, register } from 'faultline/checkers'
import { checks } from './open-register.js'
const { next, complete, variant } = vocabularyOf(checks.protocol)
const base = suite(checks.protocol, [history('linearizable', linearizable(register()), { refuted: { local: 'backups lag' } })])
const writing = (name, isKept) =>
  variant(checks.protocol, name, {
    primary: { receive: { write: (state, { id, value }) => next(isKept(value) ? state.set('value', value) : state, complete(id)) } },
  })
export const same = suite(writing('same', () => true), base.properties)
export const worse = suite(writing('worse', (value) => value !== 3), base.properties)
`

test.each([
  ['same', 0, 'expected (inherited from open-register)'],
  ['worse', 1, 'original open-register cannot violate this property'],
])('the variant %s is compared with its base in the workload of each violation', async (name, exitCode, says) => {
  const cwd = projectWith(MODEL)
  writeFileSync(join(cwd, 'variants.ts'), VARIANTS)
  const { code, stdout, stderr } = await quickly(`check variants.ts/${name} --config local --expected ${SMALL}`, {
    cwd,
  })
  expect(code, stdout + stderr).toBe(exitCode)
  expect(stdout).toContain(says)
})

test('mutate compares the outcomes of a surviving mutant', { tags: ['long'] }, async () => {
  const { stdout, stderr } = await quickly(`mutate ${MODEL} --config forwarding --workers 1`, {
    cwd: projectWith(MODEL),
  })
  expect(stdout, stderr).toMatch(/\d+ mutants/)
})
