/** A program that follows the manual of the latest release keeps working, except as `breaks.ts` says. */
import { expect, test } from 'vitest'
import { REPOSITORY, read } from '../cli/docs-project.js'
import { folder, LONG } from '../cli/run.js'
import { BREAKS } from './breaks.js'
import { commandKey, observe, type Project, readManual } from './manual.js'

const manual = readManual()
const changed: Readonly<Record<string, number | null>> = Object.assign({}, ...BREAKS.map(({ facts }) => facts))
const edits = BREAKS.flatMap((each) => each.edits ?? [])

/** Applies the upgrade steps to the files of a project, and to the versions that its page makes of them. */
function upgraded({ name, files, steps }: Project): Project {
  const edit = (file: string, text: string): string =>
    edits
      .filter((each) => each[0] === name && each[1] === file)
      .reduce((result, [, , before, after]) => result.replace(before, () => after), text)
  return {
    name,
    files: Object.fromEntries(Object.entries(files).map(([file, text]) => [file, edit(file, text)])),
    steps: steps.map((step) => (step.type === 'edit' ? { ...step, text: edit(step.file, step.text) } : step)),
  }
}

const longKeys = new Set(
  manual.projects.flatMap((project) =>
    project.steps.flatMap((step) => (step.type === 'command' && step.isLong ? [commandKey(project, step)] : [])),
  ),
)

async function findDifferences(withLong: boolean): Promise<string[]> {
  const projects = manual.projects.map(upgraded)
  const { facts, replies } = await observe({ ...manual, projects }, { home: REPOSITORY, scratch: folder(), withLong })
  return Object.entries({ ...manual.facts, ...changed })
    .filter(([key, expected]) => (withLong || !longKeys.has(key)) && (facts[key] ?? null) !== expected)
    .map(
      ([key, expected]) => `${key}: expected ${expected}, got ${facts[key] ?? null} ${replies.get(key)?.stderr ?? ''}`,
    )
}

test('the exports, names, flags and JSON fields remain, and the programs compile and keep their exit codes', {
  timeout: LONG.testMs,
}, async () => {
  expect(await findDifferences(false)).toEqual([])
})

test('the slower commands, the scripts and the tests keep their exit codes too', {
  tags: ['long'],
  timeout: 3 * LONG.testMs,
}, async () => {
  expect(await findDifferences(true)).toEqual([])
})

test('each deliberate break concerns the snapshot, and has its upgrade step', () => {
  for (const { upgrade } of BREAKS) expect(read('CHANGELOG.md')).toContain(`**${upgrade}`)
  expect(Object.keys(changed).filter((key) => !(key in manual.facts))).toEqual([])
  for (const [project, file, before] of edits)
    expect(manual.projects.find(({ name }) => name === project)?.files[file], `${project}: ${file}`).toContain(before)
})
