/** Lemmas and planted bugs in the reports on a changed model. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { propertiesOf } from '../../../properties/index.js'
import { flowed } from '../../traces/flowed.js'
import { createProject, vitest } from '../docs-project.js'
import { LONG, quickly, reloading } from '../run.js'

const PAGE = 'docs/guide/contracts.md'

const replaceIn = (file: string, from: string, to: string): void =>
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))

test(
  'a copy passes with the printed waiver',
  async () => {
    const cwd = createProject(PAGE)
    await quickly('init copy --from two-phase-commit', { cwd })
    const [model, suite] = ['copy/models/two-phase-commit/model.ts', 'copy/two-phase-commit.check.ts']
    replaceIn(
      join(cwd, model),
      "state.set('decision', state.decision ?? decision)",
      'state.decision ? state : state.merge({ decision, vote: null })',
    )
    const flags = '--expected --quick --workers 1 --junit report.xml'
    const failed = await quickly(`check ${suite} --config coordinator-lost ${flags}`, { cwd })
    expect(flowed(failed.stdout)).toMatch(/only lemmas are violated.* The contract passed/)
    expect(failed.code).toBe(1)
    expect(readFileSync(join(cwd, 'report.xml'), 'utf8')).toMatch(/violated lemma: .*waived: \{/s)

    replaceIn(join(cwd, suite), 'copiedFrom:', `${/waived: \{[^}]*\},/.exec(failed.stdout)![0]} $&`)
    const passed = await reloading(`check ${suite} --config coordinator-lost ${flags}`, { cwd })
    expect(passed).toMatchObject({ code: 0, stdout: expect.stringContaining('2 waived lemmas') })
  },
  LONG.testMs,
)

test('the failing test of a lemma shows the waiver for all of them', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const cwd = createProject(PAGE)
  const names = [
    'a vote is never changed',
    'a commit needs the yes of every participant',
    'no participant commits while another aborts',
  ]
  replaceIn(
    join(cwd, 'tidy.ts'),
    'propertiesOf(twoPhaseCommit)',
    `propertiesOf(twoPhaseCommit, ...${JSON.stringify(names)})`,
  )
  writeFileSync(
    join(cwd, 'tidy.test.ts'),
    `import { testSuite } from 'faultline/vitest'
    import { checks } from './tidy.js'
    testSuite(checks, { runs: 20, states: 0, guided: 0 })`,
  )
  const { code, stdout, stderr } = await vitest(cwd, './tidy', '-t', 'one-unwilling: .a vote')
  expect(`${stdout}${stderr}`).toMatch(
    /only lemmas are violated: 2 of them.*'a commit needs the yes of every participant': /s,
  )
  expect(code).toBe(1)
})

test(
  'a planted bug that an edit has made harmless is a remark',
  async () => {
    const cwd = createProject(PAGE)
    await quickly('init copy --from order-saga', { cwd })
    // Events are published at once, so none is lost with the outbox.
    replaceIn(
      join(cwd, 'copy/models/order-saga/events.ts'),
      "context.config.publishing === 'at once'",
      'events.length > 0',
    )
    const { code, stdout } = await quickly('check copy/order-saga.check.ts/no-outbox --expected --quick --workers 1', {
      cwd,
    })
    expect(flowed(stdout)).toContain('no-outbox is no longer caught')
    expect(code).toBe(0)
  },
  LONG.testMs,
)

test(
  'an edit of the model does not excuse a property that has become too weak for its planted bug',
  async () => {
    const cwd = createProject(PAGE)
    await quickly('init copy --from two-phase-commit', { cwd })
    const [model, suite] = ['copy/models/two-phase-commit/model.ts', 'copy/two-phase-commit.check.ts']
    replaceIn(join(cwd, model), 'state.decision ?? decision', 'state.decision || decision')
    replaceIn(join(cwd, suite), "'abort').length === 0", "'abort').length >= 0")
    const expectUnknown = async (reason: string) => {
      const command = `check ${suite}/impatient-participant --expected --runs 100 --workers 1`
      const { code, stdout } = await reloading(command, { cwd })
      expect(flowed(stdout)).toContain(reason)
      expect(code).toBe(2)
    }
    await expectUnknown('the bug still violates')

    // Now the weakened property is all of the contract.
    const others = propertiesOf(twoPhaseCommit).filter(({ name }) => !name.startsWith('no participant commits'))
    const accepted = Object.fromEntries(
      others.filter((each) => isSafety(each) && !each.lemma).map(({ name }) => [name, 'given up']),
    )
    replaceIn(join(cwd, suite), 'copiedFrom:', `acceptedAnomalies: ${JSON.stringify(accepted)}, $&`)
    await expectUnknown('also misses this bug in the original model')
  },
  LONG.testMs,
)

const MODEL = 'models/two-phase-commit/model.ts'
const COMMENT = [MODEL, 'import ', '// A comment.\nimport ']

test.each([
  [
    'has no crashes',
    'decision-not-logged',
    [[MODEL, ', crash: 1, restart: 1, unsent: 0 }', ' }']],
    'a lower budget of crash',
  ],
  [
    'has a coordinator that never fails',
    'decision-not-logged',
    [[MODEL, 'const coordinator = role({', '$& reliable: true,']],
    'a reliable coordinator',
  ],
  [
    'has lost the bug',
    'decision-not-logged',
    [COMMENT, ['models/two-phase-commit/variants.ts', "durable: ['op']", "durable: ['op', 'decision']"]],
    'no step differed from the correct original',
  ],
] as const)(
  'an inherited bug is not called harmless if the copy %s',
  async (_, bug, edits, reason) => {
    const cwd = createProject(PAGE)
    await quickly('init copy --from two-phase-commit', { cwd })
    for (const [file, from, to] of edits) replaceIn(join(cwd, 'copy', file), from, to)
    const command = `check copy/two-phase-commit.check.ts/${bug} --expected --runs 100 --workers 1`
    const { code, stdout } = await quickly(command, { cwd })
    expect(flowed(stdout)).toContain(reason)
    expect(code).toBe(2)
  },
  LONG.testMs,
)

test.each([
  ['--depth 6 --runs 200', 'runs of 6 steps may be too short'],
  ['--runs 20 --seed 2', 'further runs catch this bug'],
])(
  'nor after a check with %s',
  async (flags, reason) => {
    const cwd = createProject(PAGE)
    await quickly('init copy --from two-phase-commit', { cwd })
    replaceIn(join(cwd, 'copy', MODEL), 'state.decision ?? decision', 'state.decision || decision')
    const target = 'copy/two-phase-commit.check.ts/decision-not-logged'
    const command = `check ${target} --expected ${flags} --states 0 --guided 0 --workers 1`
    const { code, stdout } = await quickly(command, { cwd })
    expect(flowed(stdout)).toContain(reason)
    expect(code).toBe(2)
  },
  LONG.testMs,
)

test(
  'lemmas of a copy that read a missing field are violated, directly or through an observer, and the contract is checked',
  async () => {
    const cwd = createProject(PAGE)
    await quickly('init copy --from quorum-store', { cwd })
    const [model, suite] = ['copy/models/quorum-store/model.ts', 'copy/quorum-store.check.ts']
    // Another Record has the field `counter`, and both sides are undefined.
    replaceIn(join(cwd, model), 'before.copies.every(', 'before.counter === after.counter || $&')
    const lemmas = `
      added.always('reads', ({ nodes }) => !(nodes.replica[0].counter < 0), { lemma: true }),
      added.everyStep('grows', added.neverDecreases('replica', 'counter'), { lemma: true }),`
    const source = readFileSync(join(cwd, suite), 'utf8').replace(/suite\(\s*[\w.]+,\s*\[/, `$&${lemmas}`)
    writeFileSync(join(cwd, suite), `import * as added from 'faultline/properties'\n${source}`)
    const { code, stdout, stderr } = await quickly(`exhaust ${suite} --workers 1`, { cwd })
    expect(flowed(stdout), stderr).toMatch(/only lemmas are violated: 3 of them.* The contract passed. Proved/)
    expect(code).toBe(1)
  },
  LONG.testMs,
)
