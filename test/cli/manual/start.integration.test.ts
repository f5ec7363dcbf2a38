/** `npm start`, the first command that a newcomer runs. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, LONG, quickly, run } from '../run.js'

const START = join(import.meta.dirname, '../../../tools/start.mjs')
const DEMO = new URL('../../../dist/cli/demo.js', import.meta.url).href

test('prints seven summary lines, one short counterexample and the path of a complete report', async () => {
  const { code, stdout, stderr } = await run(process.execPath, [START], LONG)
  expect({ code, stderr }, stdout).toEqual({ code: 0, stderr: '' })
  const protocols = [...stdout.matchAll(/^✓ (\S+) +\d+ passed.*; faults: \w.*$/gm)].map(([, name]) => name!)
  expect(protocols.join(' ')).toBe(
    'raft quorum-store multi-leader crdt-state order-saga two-phase-commit idempotent-sink',
  )
  expect(stdout.trimEnd().split('\n').slice(-2)).toEqual([
    expect.stringMatching(/^Passed a sample of runs, .* 1 planted bug caught\. Nothing is proved\.$/),
    'Checked safety only: 7 protocols, each in 100 random runs of one configuration.',
  ])
  expect(stdout.match(/VIOLATED/g)).toHaveLength(1)
  expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(40)
  // The base has a choice in step 3, which the bug lacks. That is not where they differ.
  expect(stdout).toMatch(/^✗ {2}4 .*AGAIN, as in step 3.*\^ First difference: /ms)
  const [, counterexample, command] = /^(✗ VIOLATED.*)^Run it yourself: npx faultline ([^\n]*)/ms.exec(stdout)!
  expect((await quickly(command!, { cwd: folder() })).stdout).toContain(counterexample)

  const report = /^HTML report: (.*)$/m.exec(stdout)![1]!
  const html = readFileSync(report, 'utf8')
  for (const name of protocols) expect(html).toContain(name)
  const pages = [...html.matchAll(/href="([^"]+\.html)"/g)].map(([, page]) => decodeURIComponent(page!))
  expect(pages.length).toBeGreaterThan(2)
  expect(pages.filter((page) => !existsSync(join(dirname(report), page)))).toEqual([])
})

test('fails if an expected violation is not found', async () => {
  const script = join(folder(), 'too-few-runs.mjs')
  writeFileSync(
    script,
    `import { runDemo } from ${JSON.stringify(DEMO)}
     process.exitCode = await runDemo([{ protocol: 'quorum-store', config: 'majority' }], 1)`,
  )
  const { code, stdout } = await run(process.execPath, [script])
  expect(stdout).toMatch(/\n(Failed|Unknown): /)
  expect(stdout).toContain('; no faults\n')
  expect(stdout).toContain('1 protocol, each in 1 random run of')
  expect([1, 2]).toContain(code)
})

test('reports a folder that cannot be written', { tags: ['long'] }, async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'faultline-traces'), '')
  const { code, stderr } = await run(process.execPath, [START], { cwd })
  expect({ code, stderr }).toEqual({ code: 254, stderr: expect.stringMatching(/^error: .*faultline-traces/) })
})
