/** A report claims no more than the work that was done, and no less than what occurred in it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, model, quickly } from '../run.js'

const FILE = model('counting.ts')

test('a pass that a caught bug cut short gets no tick and no level, in text and JUnit', async () => {
  const cwd = folder()
  const { stdout, code } = await quickly('check quorum-store/copies-in-memory --junit j.xml', { cwd })
  expect(code).toBe(1)
  expect(stdout).toMatch(/· \d+ cut short/)
  expect(stdout).not.toMatch(/✓ \d+ passed|strongest/)
  expect(readFileSync(join(cwd, 'j.xml'), 'utf8')).toMatch(/name="linearizable"[^>]*>\s*<skipped message="cut short/)
})

test('a configuration that the failure of another one skipped is not shown as a pass', async () => {
  const cwd = folder()
  const { stdout } = await quickly(`check ${FILE}/sizes --junit j.xml --quiet`, { cwd })
  expect(stdout).toMatch(/2 configurations were not checked.*: small, large/)
  expect(stdout).not.toContain('✓')
  expect(readFileSync(join(cwd, 'j.xml'), 'utf8').match(/<skipped /g)).toHaveLength(2)
})

test('a configuration that the failure of another one ended is not shown as a pass', async () => {
  const cwd = folder()
  const { stdout } = await quickly(`check ${FILE}/sizes --guided 100 --junit j.xml --report pages --quiet`, { cwd })
  expect(stdout).toMatch(/· large +1 property cut short/)
  expect(stdout).toMatch(/✓ small +1 property proved/)
  expect(readFileSync(join(cwd, 'j.xml'), 'utf8').match(/<skipped /g)).toHaveLength(1)
  expect(readFileSync(join(cwd, 'pages', 'index.html'), 'utf8')).toContain('cut short</b> in <code>large</code>')
})

test('Scope includes a fault that only guided search or a saved failure had', async () => {
  const cwd = folder()
  for (const flags of ['--guided 2000', '--guided 0']) {
    const { stdout } = await quickly(`check ${FILE}/faulty --runs 1 --states 0 --verbose ${flags}`, { cwd })
    expect(stdout).toMatch(/violated in \d+ steps[\s\S]*Scope .* 1 duplicated message/)
    expect(stdout).not.toMatch(/duplication.* did not occur/)
  }
})

test('a sometimes that is declared unreachable is as expected after a complete search, and only then', async () => {
  const targetOf = async (command: string) => {
    const output = JSON.parse((await quickly(`${command} --json`)).stdout)
    return output.targets?.[0] ?? output
  }
  const expected = { asExpected: true, properties: [{ verdict: 'invalid', expected: 'refuted' }, { verdict: 'valid' }] }
  expect(await targetOf(`check ${FILE}/unreachable`)).toMatchObject(expected)
  expect(await targetOf(`exhaust ${FILE}/unreachable`)).toMatchObject(expected)
  expect(await targetOf(`check ${FILE}/unreachable --states 0 --runs 5 --guided 0`)).toMatchObject({ asExpected: null })
  expect((await quickly(`check ${FILE}/unreachable --expected`)).code).toBe(0)
})

test('a property that reads what a handler wrote outside its state is unknown, and names the line', async () => {
  const { stdout, code } = await quickly(`check ${FILE}/outside`)
  expect(code).toBe(2)
  expect(stdout).toMatch(/warning: \S*counting\.ts:\d+: property 'logged' reads a module-level value/)
  expect(stdout).toMatch(/✓ counted once +always +proved/)
})

test('a check replaces the report of an earlier one before it begins', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'j.xml'), '<?xml version="1.0"?>\n<testsuites name="faultline" failures="0"/>\n')
  writeFileSync(join(cwd, 'copy.mjs'), "import { copyFileSync } from 'node:fs'\ncopyFileSync('j.xml', 'seen.xml')")
  await quickly('check copy.mjs --junit j.xml', { cwd })
  expect(readFileSync(join(cwd, 'seen.xml'), 'utf8')).toContain('<error message="the check has not finished')
})
