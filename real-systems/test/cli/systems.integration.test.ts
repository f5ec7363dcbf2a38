/** `faultline systems`, end to end. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { SystemsOutput } from '../../../api/index.js'
import { expectRefused, faultline, filesIn, folder, quickly } from '../../../test/cli/run.js'
import { isThorough } from '../../../test/harness/thorough.js'
import { opened } from '../../../test/viewer/browser.js'
import { violations } from '../../../test/viewer/violations.js'

const ALL_MS = 900_000

test('one system shows its traces, bounds and legend, and writes no file', { tags: ['long'] }, async () => {
  const cwd = folder()
  const { code, stdout } = await quickly('systems Cassandra --ascii', { cwd })
  expect(stdout).toMatch(/consistent +No:.*VIOLATED.*available +Yes, proved:.*3\s+partitions/s)
  expect(stdout).toMatch(/\n {2}ONE +no +proved +no +no +0 \/ 0 +AP\n/)
  expect(stdout).toMatch(/one writer, batch sync +assumed +no +assumed +assumed +2 \/ 2\n/)
  expect(stdout).toMatch(
    /durable: power +no acknowledged write is lost\. Faults: one partition, and 3 power\s+failures/,
  )
  expect(stdout).toMatch(/^[ -~\n]*$/)
  expect([code, filesIn(cwd)]).toEqual([0, {}])
})

test(
  'every cell is as expected, with a trace, bounds or a reason',
  async () => {
    const { code, stdout } = await quickly(`systems ${isThorough ? '' : 'zookeeper'} --json`)
    const { asExpected, systems } = JSON.parse(stdout) as SystemsOutput
    expect([code, asExpected]).toEqual([0, true])
    for (const cell of systems.flatMap(({ rows }) =>
      rows.flatMap((row) => [row.consistent, row.available, row.durable, row.powerFailure]),
    ))
      expect('reason' in cell ? cell.reason : cell.answer === 'yes' ? cell.bounds : cell.trace.steps).not.toHaveLength(
        0,
      )
  },
  ALL_MS,
)

test('every link of the Markdown has a target', async () => {
  const { stdout } = await quickly('systems dns --markdown')
  const all = (pattern: RegExp) => [...stdout.matchAll(pattern)].map((match) => match[1])
  expect(all(/\]\(#([^)]+)\)/g)).toEqual(all(/<a id="([^"]+)"/g))
  expect(stdout).toMatch(/\[no\]\(#dns-1-consistent\) \| \[n\/c\].*```text\n.*Not computed\. The model/s)
})

test('a negative cell links to a diagram, and the page fits a phone screen and passes axe', {
  tags: ['long'],
}, async () => {
  const cwd = folder()
  await quickly('systems cassandra --html matrix.html', { cwd })
  const { page, complaints, requests } = await opened(join(cwd, 'matrix.html'), {
    viewport: { width: 375, height: 700 },
  })
  await page.locator('.matrix a.refuted').first().click()
  expect(await page.locator(':target img').isVisible()).toBe(true)
  expect(await page.evaluate("document.querySelector(':target img').naturalWidth")).toBeGreaterThan(500)
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375)
  expect([await violations(page), complaints, requests]).toEqual([[], [], []])
})

test('cells that the time limit cuts short are unknown, with exit code 2', async () => {
  const { code, stdout } = await faultline('systems etcd --time-limit 1ms --workers 1 --quiet')
  expect(stdout).toMatch(/default reads +unknown +unknown +unknown +n\/c +unknown +CP\n/)
  expect(code).toBe(2)
})

test.each([
  ['systems zookeper', /no system 'zookeper': did you mean zookeeper\?/],
  ['systems --html .', /expected a file with --html, got the folder/],
  ['systems --markdown --json', /expected --markdown or --json, got both/],
])('%s is refused', async (args, message) => {
  await expectRefused(args, message)
})

test('a latency that counts other messages is marked, with the reason', { tags: ['long'] }, async () => {
  const { stdout } = await quickly('systems kubernetes --quiet')
  expect(stdout).toMatch(/\n {2}lease +no +no +n\/c +n\/c +8\*\n/)
  expect(stdout.replaceAll('\n', ' ')).toContain('is not comparable, because it counts')
})

test('the table fits 100 columns, and a label that is meant for writes says so', async () => {
  const { stdout } = await faultline('systems --time-limit 1ms --workers 1 --quiet')
  expect(stdout.split('\n').filter((line) => line.length > 100)).toEqual([])
  expect(stdout).toMatch(/min\.isr=2, ELR .* CP \(writes\)\n/)
})

test('--quiet keeps the notes that limit a cell', async () => {
  const { stdout } = await faultline('systems cockroachdb --time-limit 1ms --workers 1 --quiet')
  expect(stdout.replaceAll('\n', ' ')).toContain('consistent means that no read is stale')
})
