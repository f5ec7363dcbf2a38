/** Checks that the README and the generated table of models match the catalogue, and that the README stays short. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { listMarkdown } from '../../cli/text/list-markdown.js'
import { catalogue } from '../../properties/index.js'

const read = (path: string) => readFileSync(join(import.meta.dirname, `../../${path}`), 'utf8')
const readme = read('README.md')

test('the catalogue has each protocol once, with a summary', () => {
  expect(new Set(catalogue.map(({ protocol }) => protocol.name)).size).toBe(catalogue.length)
  for (const { protocol, summary } of catalogue) expect(summary, protocol.name).toBeTruthy()
})

test('models/README.md equals the output of `faultline list --markdown`', () => {
  expect(read('models/README.md')).toBe(listMarkdown(catalogue))
})

test('the README states the size of the catalogue', () => {
  expect(readme).toContain(`[${catalogue.length} models]`)
})

test('the protocols, variants and configurations that the README names exist', () => {
  const commands = [...readme.matchAll(/npx faultline check ([a-z][a-z-]*)(?:\/([a-z-]+))?(?: --config ([a-z-]+))?/g)]
  expect(commands.length).toBeGreaterThan(2)
  for (const [command, name, variant, config] of commands) {
    if (readme.includes(`${command}.ts`)) continue
    const suite = catalogue.find(({ protocol }) => protocol.name === name)
    expect(suite, command).toBeDefined()
    if (variant) expect(suite!.variants.map(({ protocol }) => protocol.variant)).toContain(variant)
    if (config) expect(Object.keys(suite!.protocol.definition.configs)).toContain(config)
  }
})

/** The rows of a table of bugs, with links relative to the repository. */
const bugsIn = (page: string): string[] =>
  page.replaceAll('](../../', '](').match(/^\| \[.*?\]\(real-code\/test\/.*/gm) ?? []
const bugs = bugsIn(read('docs/examples/bugs-found.md'))

test('each bug found links to a test of that software', () => {
  expect(bugs.length).toBeGreaterThan(5)
  for (const row of bugs) {
    const [, name, file] = /^\| \[(?:@[\w-]+\/)?([\w-]+).*? [\d.]+(?:-[\w.]+)?\]\((.*?)\)/.exec(row)!
    expect(read(file!).toLowerCase(), file).toContain(name!.toLowerCase())
  }
})

test("the README's bugs are rows of the full list", () => {
  expect(bugsIn(readme)).not.toEqual([])
  expect(bugs).toEqual(expect.arrayContaining(bugsIn(readme)))
})

test('the README has at most 1,400 words', () => {
  expect(readme.trim().split(/\s+/).length).toBeLessThanOrEqual(1_400)
})

test('the scripts that the architecture page runs are tested', () => {
  const scripts = [...read('docs/internals/architecture.md').matchAll(/npx tsx (examples\/[\w-]+\.ts)/g)]
  expect(scripts).not.toEqual([])
  for (const [, file] of scripts) expect(read('examples/scripts.integration.test.ts')).toContain(`'${file}'`)
})
