/**
 * Follows the tutorial and the README in order: writes each file, applies each edit and runs each command, whether it is in a
 * shell block, a workflow or a sentence.
 */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { marked, type Token, type Tokens } from 'marked'
import { parse } from 'shell-quote'
import { expect, test } from 'vitest'
import { opened } from '../../viewer/browser.js'
import { blocks, createProject, read, vitest } from '../docs-project.js'
import { type Ended, faultline, LONG, quickly } from '../run.js'

/** These build or install the package, as the tests in test/package/ and start.integration.test.ts do. */
const INSTALLS = /^(npm ci( && npm start)?|npm test|npm pack|npm install|(npm install|pnpm add|yarn add) .*)$/

type Step = { readonly command: string; output?: string } | { readonly diff: string } | { readonly more: string }

const withoutComment = (line: string): string => line.replace(/\s+# .*/, '').trim()

/** Throws if a sentence has a flag outside a command, because nothing would run it. */
function stepsOf(markdown: string, subcommands: readonly string[]): Step[] {
  const steps: Step[] = []
  const add = (commands: readonly string[]) =>
    steps.push(...commands.map((line) => ({ command: withoutComment(line) })))
  marked.walkTokens(marked.lexer(markdown), (token: Token) => {
    const { type, text, lang = '' } = token as Tokens.Code | (Tokens.Codespan & { lang?: undefined })
    if (type === 'codespan') {
      const [first, ...rest] = text.split(/\s+/)
      if (/^(npx|npm|pnpm|yarn|node|faultline)$/.test(first!) && rest.length > 0) add([text])
      else if (subcommands.includes(first!) && rest.length > 0) add([`faultline ${text}`])
      else if (/(^|\s)--\w/.test(text)) throw new Error(`expected a whole command, got ${text}`)
    }
    if (type !== 'code') return
    if (/^ts( playground)?$/.test(lang)) steps.push(...(text.startsWith('// ') ? [] : [{ more: text }]))
    else if (lang === 'diff') steps.push({ diff: text })
    else if (lang === 'text') Object.assign(steps.at(-1)!, { output: text })
    else if (lang === 'yaml') add([...text.matchAll(/\brun: (.*)/g)].map(([, line]) => line!))
    // The files that a page shows are in its first folder, so a block's `cd` ends with that block.
    else add([...text.split('\n'), ...(/^cd /m.test(text) ? ['cd ..'] : [])])
  })
  return steps
}

function runCommand(command: string, cwd: string): Promise<Ended> {
  const line = command.replace(/^(npx|pnpm exec) /, '')
  if (line === 'vitest run') return vitest(cwd)
  const [program, ...args] = parse(line) as string[]
  expect(program, command).toBe('faultline')
  return faultline(args, { cwd, ...LONG })
}

const subcommands = async () =>
  [...(await quickly('--help')).stdout.matchAll(/^ {2}([a-z]+) /gm)].map(([, name]) => name!)

test('a command in a sentence is found, and a flag without a command is refused', async () => {
  const names = await subcommands()
  expect(stepsOf('Run `check a.ts`, or\n\n| x |\n|---|\n| `npx faultline list` |\n\nbut not `check`.', names)).toEqual([
    { command: 'faultline check a.ts' },
    { command: 'npx faultline list' },
  ])
  expect(() => stepsOf('Add `--html report.html`.', names)).toThrow('whole command')
})

test('the page of the tutorial shows the copy in flight', async () => {
  const cwd = createProject('docs/guide/tutorial.md')
  await quickly('check replication.check.ts --runs 100 --html report.html', { cwd })
  const { page, complaints } = await opened(join(cwd, 'report.html'))
  expect(await page.textContent('article.flying')).toMatch(/m1 copy\(.*\) primary → backup/)
  expect([await page.locator('svg .message-label.flying').allTextContents(), complaints]).toEqual([['m1 copy'], []])
})

for (const [page, outputCount] of [
  ['docs/guide/tutorial.md', 5],
  ['README.md', 3],
] as const)
  test(`every command of ${page} runs, and prints what the page shows`, {
    timeout: 3 * LONG.testMs,
  }, async () => {
    let cwd = createProject(page)
    const model = join(cwd, /^\/\/ (\S+)/.exec(blocks(page, 'ts')[0]!)![1]!)
    const steps = stepsOf(read(page), await subcommands())
    expect(steps.filter((step) => 'output' in step)).toHaveLength(outputCount)
    // The reader has only the first block until the page continues it.
    writeFileSync(model, blocks(page, 'ts')[0]!)
    let isFixed = false
    for (const step of steps) {
      if ('more' in step) appendFileSync(model, `\n${step.more}\n`)
      else if ('diff' in step) {
        const [before, after] = step.diff.split('\n').map((line) => line.slice(1))
        const source = readFileSync(model, 'utf8')
        expect(source).toContain(before)
        writeFileSync(model, source.replace(before!, after!))
        isFixed = true
      } else if (step.command.startsWith('cd ')) cwd = join(cwd, step.command.slice('cd '.length))
      else if (!INSTALLS.test(step.command)) {
        const { command, output = '' } = step
        const { code, stdout, stderr } = await runCommand(command, cwd)
        // The starter that `init` writes is correct.
        const mustPass = isFixed || command.endsWith(' model.ts')
        const codes = output.includes('✗') ? [1] : mustPass ? [0] : [0, 1, 2]
        expect(codes, `${command}\n${stderr}`).toContain(code)
        expect(stdout, command).toContain(output)
        for (const [, file] of command.matchAll(/--(?:html|junit) (\S+)/g))
          expect(existsSync(join(cwd, file!)), command).toBe(true)
      }
    }
  })
