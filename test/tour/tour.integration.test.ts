/** Follows each page of the tour on the command line: finds the anomaly, applies the fix and proves it. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createProject, read, tool } from '../cli/docs-project.js'
import { LONG, quickly } from '../cli/run.js'
import { applyHunk, furtherModels, type TourModel, tourModels } from './pages.js'

const models = [...tourModels(), ...furtherModels()]

/** Runs a command on `source` in a new project, expects the exit code and no warning, and returns the output. */
async function outputOf(command: string, { page, file }: TourModel, source: string, exitCode: number): Promise<string> {
  const cwd = createProject(page)
  writeFileSync(join(cwd, file), source)
  const { code, stdout, stderr } = await quickly([command, file], { cwd })
  expect({ code, stderr }, stdout).toEqual({ code: exitCode, stderr: '' })
  expect(stdout).not.toContain('warning')
  return stdout
}

test('a hunk must match exactly once, as whole lines', () => {
  expect(applyHunk('a\nb\nab\n', ' a\n-b\n+c')).toBe('a\nc\nab\n')
  expect(() => applyHunk('a\na\n', '-a\n+b')).toThrow('got 2')
  expect(() => applyHunk('ab\n', '-a\n+b')).toThrow('got 0')
  expect(() => applyHunk('a\n', 'a\n+b')).toThrow('start of each line')
})

test(
  'all eight models type-check before and after their fixes',
  async () => {
    expect(models).toHaveLength(8)
    const cwd = createProject(models[0]!.page)
    mkdirSync(join(cwd, 'fixed'))
    for (const { file, source, fixed } of models) {
      writeFileSync(join(cwd, file), source)
      writeFileSync(join(cwd, 'fixed', file), fixed)
    }
    const { code, stdout } = await tool(cwd, 'typescript/bin/tsc', ['--checkers', '1'])
    expect({ code, stdout }).toEqual({ code: 0, stdout: '' })
  },
  LONG.testMs,
)

describe.each(models)('$file', (model) => {
  const { page, file, source, fixed, counterexample, proof } = model

  test('fits the playground, and the page names its commands', () => {
    const lines = `${source}${fixed}`.split('\n')
    expect(lines.filter((line) => line.length > 88)).toEqual([])
    for (const line of lines.filter((line) => line.startsWith('import ')))
      expect(line).toMatch(/ from '(faultline|faultline\/checkers|immutable)'$/)
    for (const command of ['check', 'exhaust']) expect(read(page)).toContain(`\`npx faultline ${command} ${file}\``)
  })

  test('check finds the counterexample that the page shows, and no other', async () => {
    const output = await outputOf('check', model, source, 1)
    expect(counterexample).toMatch(/^✗ VIOLATED/)
    expect(output).toContain(counterexample)
    expect(output.match(/✗ VIOLATED/g)).toHaveLength(1)
  })

  test('the fix passes check, and exhaust proves it as the page shows', async () => {
    await outputOf('check', model, fixed, 0)
    const output = await outputOf('exhaust', model, fixed, 0)
    expect(output.match(/^ {2}✓ .*/gm)).toEqual(proof.split('\n'))
    expect(output).toContain('every reachable state')
  })
})

/** The further changes that the pages suggest, each with the property that it violates. */
test.each([
  ['quorums.ts', 'const R = 2', 'const R = 3', 'both requests succeed'],
  ['two-phase-commit.ts', "durable: ['outcome'],", '', 'the databases agree'],
  ['two-phase-commit.ts', 'restart: 1', 'restart: 0', 'no lock is left'],
])('the fixed %s fails if "%s" becomes "%s"', async (file, before, after, property) => {
  const model = models.find((model) => model.file === file)!
  expect(await outputOf('check', model, model.fixed.replace(before, after), 1)).toContain(`✗ VIOLATED: ${property}`)
})
