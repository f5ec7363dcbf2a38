/** The counterexamples in the docs must match the output of the commands next to them. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { quickly } from '../run.js'

const FOLDER = join(import.meta.dirname, '../../../docs/')
const pages = ['guide/counterexamples.md', 'examples/kip-101.md', 'examples/double-refund.md']

/** Matches the block of a `check` and the output block that follows it. A line with only `…` stands for omitted output. */
const SHOWN = /```sh\n(?:npx )?faultline (check [^\n]*)\n```[\s\S]*?```(?:text)?\n([\s\S]*?)```/g

test.each(pages)('%s matches the real output', async (page) => {
  const shown = [...readFileSync(`${FOLDER}${page}`, 'utf8').matchAll(SHOWN)]
  expect(shown.length).toBeGreaterThan(0)
  for (const [, command, output] of shown) {
    const { code, stdout } = await quickly(command!)
    expect(code).toBe(1)
    expect(stdout).toMatch(/VIOLATED/)
    expect(output).toMatch(/^✗ +\d+ /m)
    for (const excerpt of output!.split(/^…\n/m)) expect(stdout).toContain(excerpt.trimEnd())
  }
})
