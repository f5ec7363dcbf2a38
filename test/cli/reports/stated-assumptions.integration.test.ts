/** Every option that narrows a check is named under `Assumes`: in the terminal, in JSON and on the page. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { SuiteOptions } from '../../../properties/kinds/suite-types.js'
import { quickly } from '../run.js'
import { projectWith } from '../sharded.js'

type Part = 'role' | 'field' | 'clock' | 'protocol' | 'suite' | 'liveness'

/** The code of the option, and the kind and the words with which a report names it. */
type Row = readonly [part: Part, code: string, kind: string, words: string]

const protocolWith = (parts: Partial<Record<Part, string>>): string => `
import { always, eventually, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
const node = role({
  durable: ['isSet'],
  init: () => Record({ isSet: false })(),
  invoke: { set: (state, { id }, { self }) => next(state.set('isSet', true), complete(id), send(self, { type: 'note' })) },
  receive: { note: (state) => next(state) },
  ${parts.role ?? ''}
})
const flag = protocol({
  name: 'flag',
  roles: { node, other: role({ init: () => Record({})() }) },
  cluster: ({ nodes }) => ({ node: nodes, other: 1 }),
  configs: { default: { nodes: 1, clients: [[{ f: 'set' }]] } },
  fields: { nodes: { about: 'nodes', least: 1 }, clients: { about: 'operations', ${parts.field ?? ''} } },
  workload: ({ clients }) => clients,
  faults: { crash: 1, restart: 1 },
  bounds: { timeout: 1 },
  clock: { horizon: 1, ${parts.clock ?? ''} },
  ${parts.protocol ?? ''}
})
const isSound = ({ nodes }) => nodes.node.every(({ isSet }) => typeof isSet === 'boolean')
export const checks = suite(flag, [
  always('sound', isSound),
  always('given up', (view) => isSound(view)),
  always('inner', (view) => isSound(view), { lemma: true }),
  ${parts.liveness ? `eventually('begun', ({ history }) => history.length > 0, { ${parts.liveness} }),` : ''}
], { ${parts.suite ?? ''} })`

/** It has every option of a suite, so a new one does not compile until it has its rows here, or is known to need none. */
const OF_SUITE: Record<keyof SuiteOptions<never>, readonly Row[]> = {
  worlds: [
    ['suite', 'worlds: false', 'no-worlds', 'worlds: false'],
    ['suite', 'worlds: { nodes: 2, bounds: { timeout: 3 } }', 'world-limits', 'nodes ≤ 2 and bounds.timeout ≤ 3'],
  ],
  acceptedAnomalies: [
    [
      'suite',
      "acceptedAnomalies: { 'given up': { default: 'a reason' } }",
      'accepted',
      'may be violated (acceptedAnomalies)',
    ],
  ],
  waived: [['suite', "waived: { inner: 'a reason' }", 'waived', 'need not hold (waived)']],
  summary: [],
  variants: [],
  exhaustive: [],
  proved: [],
  scenarios: [],
  accepted: [],
  copiedFrom: [],
  repaired: [],
  simplifiable: [],
}

const OF_PROTOCOL: readonly Row[] = [
  ['role', 'durableSends: true', 'durable-senders', 'durableSends'],
  ['role', 'reliable: true', 'reliable-roles', '(reliable)'],
  ['field', 'whole: true', 'whole-lists', '(whole)'],
  ['clock', 'maxDelay: 5', 'max-delay', 'maxDelay'],
  ['clock', 'synchronous: true', 'clock', 'messages arrive before the next tick'],
  ['protocol', 'faults: { crash: 1, restart: 1, unsent: 0 }', 'durable-sends', 'unsent: 0'],
  ['protocol', "conflict: ({ nodes }) => (nodes > 2 ? 'too many' : undefined)", 'conflict', 'conflict'],
  ['liveness', "fairness: { weak: ['invoke', 'restart'] }", 'weak-fairness', 'weak fairness of'],
]

const simulationWith = (checks: string): string => `
import { always, suite } from 'faultline'
import { simulation } from 'faultline/simulation'
const app = simulation({
  name: 'app',
  file: new URL('program.js', import.meta.url),
  cluster: { app: 1 },
  workload: [[{ f: 'get' }]],
  checks: { ${checks} },
})
export const checks = suite(app, [always('short', ({ history }) => history.length <= 2)])`

const OF_SIMULATION = [
  ["expectedFailures: ['get']", 'expected-failures', 'get need not succeed (expectedFailures)'],
  ['programmingErrors: false, hangs: false', 'disabled-checks', 'programmingErrors: false, hangs: false'],
]

function projectOf(source: string, method = 'return 1'): string {
  const cwd = projectWith()
  writeFileSync(join(cwd, 'model.ts'), source)
  writeFileSync(join(cwd, 'program.js'), `export const app = () => ({ async get() { ${method} } })`)
  return cwd
}

const CHECK = 'check model.ts --runs 5 --states 500 --workers 1 --expected'
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ')

test.each([
  ...[...Object.values(OF_SUITE).flat(), ...OF_PROTOCOL].map(([part, code, kind, words]) => [
    code,
    kind,
    words,
    protocolWith({ [part]: code }),
  ]),
  ...OF_SIMULATION.map(([code, kind, words]) => [code, kind, words, simulationWith(code!)]),
])('%s', async (_, kind, words, source) => {
  const cwd = projectOf(source!)
  const { stdout, stderr } = await quickly(`${CHECK} --report pages`, { cwd })
  expect(/^Assumes .*(\n .*)*/m.exec(stdout)?.[0].replaceAll(/\s+/g, ' '), stdout + stderr).toContain(words)
  expect(oneLine(readFileSync(join(cwd, 'pages/index.html'), 'utf8')).split('Assumes ')[1]).toContain(words)
  const { targets } = JSON.parse((await quickly(`${CHECK} --json`, { cwd })).stdout)
  expect(targets[0].assumptions).toContainEqual(expect.objectContaining({ kind }))
})

test('a check without those options names none of them', async () => {
  const { stdout } = await quickly(CHECK, { cwd: projectOf(protocolWith({})) })
  const rows = [...Object.values(OF_SUITE).flat(), ...OF_PROTOCOL]
  expect(stdout).toContain('Assumes')
  for (const [, , , words] of rows) expect(oneLine(stdout)).not.toContain(words)
})

test.each([
  ['null.a', true],
  ['setTimeout(() => null.a); return 1', false],
])('programmingErrors: false is advised only if it silences the error: %s', async (method, isAdvised) => {
  const { code, stdout } = await quickly(CHECK, { cwd: projectOf(simulationWith(''), method) })
  expect([code, stdout.includes('checks: { programmingErrors: false }')]).toEqual([1, isAdvised])
})
