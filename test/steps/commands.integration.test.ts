/** Step properties through the commands, the test adapter and a simulation, on the models of the manual. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { createProject, vitest } from '../cli/docs-project.js'
import { faultline, LONG, quickly } from '../cli/run.js'

const PAGE = 'docs/topics/steps.md'

test('random runs find, shrink and save both kinds of violation, and pages show the abstract run', async () => {
  const cwd = createProject(PAGE)
  const { code, stdout } = await quickly(`check copies.ts --config careless --states 0 --guided 0 --report pages`, {
    cwd,
  })
  expect([code, stdout]).toEqual([1, expect.stringMatching(/violated in 2 steps\n/)])
  expect(stdout).toContain('abstract Show(2): visible 0→2')
  const page = readdirSync(join(cwd, 'pages')).find((name) => name.includes('refines'))!
  const [, report] = /id="report-gzip">(.*?)</.exec(readFileSync(join(cwd, 'pages', page), 'utf8'))!
  expect(gunzipSync(Buffer.from(report!, 'base64')).toString()).toContain('abstract: no action allows this')
  const saved = readdirSync(join(cwd, '.faultline')).filter((name) => name.endsWith('.json'))
  expect(saved).toHaveLength(2)
  for (const name of saved) {
    const replayed = await quickly(`replay .faultline/${name}`, { cwd })
    expect([replayed.code, replayed.stdout]).toEqual([1, expect.stringContaining('violated after step 2 of 2')])
  }
})

test(
  'mutate counts a violated step property as a catch, and Vitest fails on one',
  async () => {
    const cwd = createProject(PAGE)
    const model = readFileSync(join(cwd, 'copies.ts'), 'utf8')
    const strict = `export const strict = suite(copies, [everyStep<View>('a newer copy is installed', (before, after, event) =>
      event.type !== 'deliver' || versionOf(after) === Math.max(versionOf(before), event.message.version))])`
    writeFileSync(join(cwd, 'strict.ts'), `${model}\n${strict}`)
    const mutated = await faultline('mutate strict --model-file strict.ts --config careful --workers 1 --verbose', {
      cwd,
    })
    expect(mutated.stdout).toMatch(/backup\.receive\.copy: skip version .*a newer copy is installed/)
    expect(mutated.stdout).not.toContain('no mutant was seen to violate')
    const file = `import { testSuite } from 'faultline/vitest'\nimport { rules } from './copies.js'\ntestSuite(rules, { runs: 20 })`
    writeFileSync(join(cwd, 'copies.test.ts'), file)
    const { code, stdout, stderr } = await vitest(cwd, './copies.test')
    expect(code).toBe(1)
    expect(stdout + stderr).toContain('backup.version changed from 2 to 1')
    expect(stdout).toMatch(/Tests +1 failed \| 3 passed/)
  },
  LONG.testMs,
)

test('a simulation that loses an update violates a step property in the step that loses it', async () => {
  const cwd = createProject('docs/real-code/simulation.md')
  const source = readFileSync(join(cwd, 'counter.check.ts'), 'utf8').replace(/export const counterSuite[\s\S]*/, '')
  const added = `import { everyStep } from 'faultline'
    const count = ({ nodes }) => nodes.kv[0].disk.get('home') ?? 0
    export const steps = suite(counter, [everyStep('each write adds one', (before, after, event) =>
      !(event.type === 'deliver' && event.to === 'kv' && /put|set/.test(JSON.stringify(event.message))) || count(after) === count(before) + 1)])`
  writeFileSync(join(cwd, 'steps.check.ts'), source + added)
  const { code, stdout } = await faultline('exhaust steps.check.ts --config racy --workers 1', { cwd })
  expect([code, stdout]).toEqual([1, expect.stringContaining('kv.disk.home stayed 1.')])
})
