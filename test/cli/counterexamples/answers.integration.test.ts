/** The notes above a diagram: planted bugs, witnesses, and GitHub Actions annotations. */
import { relative } from 'node:path'
import { expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { expectRefused, filesIn, fileWith, folder, model, quickly, shell } from '../run.js'

test("the report on Raft's figure 8 has the planted bug, its cause, the divergence and the relevant fields", {
  tags: ['long'],
}, async () => {
  const cwd = folder()
  const { stdout } = await quickly('check raft/commits-earlier-terms', { cwd })
  const answer = stdout.split('\n').slice(0, 15).join('\n')
  expect(answer).toMatch(
    /^✗ VIOLATED: leader completeness \(always\) · raft\/commits-earlier-terms\n {2}server1, leader of term 4, committed entry 2/,
  )
  expect(answer).toMatch(/^ {2}Planted bug: A leader commits an entry of an earlier term /m)
  expect(flowed(stdout)).toMatch(
    /▸ 7 [^←]*server1 ← server2: appended\([^←]*\^ First difference: raft leaves commitIndex/,
  )
  expect(stdout).toMatch(/^✗ +\d+ .*^ {2}Found: .*^ {2}Fix: Count replicas only for entries of the leader's own term/ms)
  // Only one run is drawn; the others get one row each.
  expect(stdout.match(/VIOLATED/g)).toHaveLength(1)
  expect(stdout).not.toContain('Also violated')
  expect(stdout.match(/^ {2}✗ /gm)!.length).toBeGreaterThanOrEqual(3)

  // The diagram has every payload and every field that the property reads, and --verbose shows the rest.
  for (const change of ['currentTerm 4→5', 'role leader→follower', 'log + no-op(term 2)', 'votes + server3'])
    expect(stdout).toContain(change)
  expect(stdout).toMatch(/· \d\d cut short .*\n +✓ \d reached \(--verbose lists them\)/)
  expect(stdout).not.toContain('committed: [0] = ')
  const [, file] = /^again: faultline replay (\S+)/m.exec(stdout)!
  for (const command of ['show', 'replay']) {
    expect((await quickly([command, file!], { cwd })).stdout).not.toContain('committed: [0] = ')
    expect(flowed((await quickly([command, file!, '--verbose'], { cwd })).stdout)).toContain('committed: [0] = ')
  }
})

test('a violation caused by a setting is explained within ten lines, with the setting that fixes it', async () => {
  const { stdout } = await quickly('check snapshot-isolation --runs 100')
  expect(stdout.split('\n').slice(0, 10).join('\n')).toMatch(/^ {2}T1 is client1's transaction/m)
  expect(stdout).toMatch(
    /^ {2}Fix: Set isolation=serializable \(now snapshot\), as in\s+--config\s+serializable-write-skew\.\s+Rechecked/m,
  )
})

test('a model of a real system reports its settings under their real names', { tags: ['long'] }, async () => {
  const { stdout } = await quickly('check kafka-replication --config acks-1 --runs 500')
  expect(stdout).toMatch(/^ {2}Settings: default\.replication\.factor=2, min\.insync\.replicas=1, acks=1,/m)
})

test('the two sides of a divergence are described differently', { tags: ['long'] }, async () => {
  const { stdout } = await quickly('check cassandra-store/no-grace --runs 20')
  const [, right, wrong] = /: cassandra-store (.*); the bug (.*?) See /.exec(flowed(stdout))!
  expect(right).toContain('tombstone')
  expect(wrong).not.toContain('tombstone')
})

test('replay prints the same notes', async () => {
  const cwd = folder()
  await quickly('check two-phase-commit/impatient-participant --runs 50', { cwd })
  const [file] = Object.keys(filesIn(cwd))
  const { stdout } = await quickly(`replay ${file}`, { cwd })
  expect(stdout).toMatch(/^ {2}Planted bug: A participant that voted yes aborts unilaterally/m)
  expect(flowed(stdout)).toMatch(/First difference: two-phase-commit sends ask to coordinator; the bug.* Fix: /)
})

test('--show draws a shortest witness and exits with 0', { tags: ['long'] }, async () => {
  const cwd = folder()
  const { code, stdout } = await quickly(['check', 'raft', '--show', 'a leader is replaced'], { cwd })
  expect(code).toBe(0)
  expect(stdout).toMatch(/^REACHED: a leader is replaced \(sometimes\) · raft\n {2}\S+ = .* \(since step \d+\)/)
  const [file, ...others] = Object.keys(filesIn(cwd))
  expect(others).toEqual([])
  expect(file).toMatch(/^faultline-traces\/raft\..*a-leader-is-replaced\.json$/)
  expect(await quickly(`replay ${file}`, { cwd })).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('reproduced'),
  })
  const machine = await quickly([
    'check',
    `${model('basket.ts')}/basket`,
    '--config',
    'small',
    '--show',
    'both are held',
  ])
  expect(machine.stdout).toMatch(/^REACHED: both are held \(sometimes\) · basket\n/)
})

test('a property can be selected by name or title, and reports show the title', { tags: ['long'] }, async () => {
  for (const asked of ['two servers take themselves for the leader', 'two servers both believe they are the leader']) {
    const { code, stdout } = await quickly(['check', 'raft', '--show', asked])
    expect(code).toBe(0)
    expect(stdout).toMatch(/^REACHED: two servers both believe they are the leader \(sometimes\) · raft\n/)
    expect(stdout).toMatch(/^ {2}✓ two servers both believe they are the leader +sometimes +reached/m)
  }
  const { stdout } = await quickly([
    'check',
    'raft',
    '--show',
    'two servers both believe they are the leader',
    '--json',
  ])
  expect(JSON.parse(stdout).properties[0].name).toBe('two servers take themselves for the leader')
})

test('--show rejects other kinds of property, and several targets', async () => {
  await expectRefused(['check', 'raft', '--show', 'log matching'], /expected a sometimes property with --show/)
  await expectRefused(['check', 'raft', '--show', 'a leader is replaced', '--property', 'log matching'], /got both/)
  await expectRefused(
    ['check', 'raft', 'wallet', '--show', 'a leader is replaced'],
    /expected one target with --show, got 2/,
  )
  await expectRefused(['check', '--show', 'replicas disagree'], /is a property of quorum-store, /)
  await expectRefused(['check', '--show', 'a leader is replcaed'], /a leader is replaced/)
})

test("annotates the model's line in GitHub Actions, and nowhere else", { tags: ['long'] }, async () => {
  const file = model('basket.ts')
  const command = `faultline check ${file}/basket --config small --runs 50 --quiet`
  const cwd = folder()
  const { stdout } = await shell(command, { cwd, env: { GITHUB_ACTIONS: 'true' } })
  const [annotation, ...others] = stdout.split('\n').filter((line) => line.startsWith('::'))
  expect(others).toEqual([])
  expect(annotation).toMatch(/^::error file=[^,]*basket\.ts,line=\d+,title=basket%3A whoever has seen both has paid::/)
  expect(annotation).toContain(`file=${relative(cwd, file)},`)
  const elsewhere = await shell(command, { env: { GITHUB_ACTIONS: '' } })
  expect(elsewhere.stdout).not.toContain('::')
})

test('the report does not hang if the correct protocol loops where its planted bug does not', {
  tags: ['long'],
}, async () => {
  const file = fileWith(
    `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, setTimer, protocol, variant } = vocabulary()
const Node = Record({ n: 0 })
const node = role({
  init: () => next(Node(), setTimer('go')),
  timeout: { go: (state, { rules }) => { while (rules.spins); return next(state.set('n', 1)) } },
})
const base = protocol({ name: 'spins', roles: { node }, rules: { spins: true }, cluster: () => ({ node: 1 }), configs: { only: {} }, workload: () => [] })
const still = always('still', ({ nodes }) => nodes.node[0].n === 0)
export const spins = suite(base, [still], { variants: [{ variant: variant(base, 'stops', { rules: { spins: false } }), caughtBy: 'still', about: 'it stops' }] })
`,
    'spins.ts',
  )
  const { stdout, code } = await quickly(`check ${file}/stops --runs 10 --no-database`)
  expect(code).toBe(1)
  expect(stdout).toMatch(/^✗ VIOLATED: still \(always\) · spins\/stops\n.*\n {2}Planted bug: It stops\n/)
  expect(stdout).not.toContain('Fix:')
})

test('the search for a witness stops at the first one', async () => {
  const args = ['exhaust', 'quorum-store', '--config', 'abd', '--show', 'replicas disagree', '--states', '100000']
  const { code, stdout } = await quickly(args)
  expect(code).toBe(0)
  expect(stdout.replace(/\s+/g, ' ')).toContain('stopped at the first witness')
})
