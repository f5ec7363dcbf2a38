/** The names of the tests of `testSuite`, and filters on them, in a run of Vitest. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { blocks, createLinkedProject, vitest } from '../cli/docs-project.js'
import { LONG } from '../cli/run.js'

const SUITE = `import { always, sometimes, suite } from 'faultline'
import { testSuite } from 'faultline/vitest'
import { describe } from 'vitest'
import { counting, countingSuite } from './counter.js'

const properties = [
  always('bounded', ({ nodes }) => nodes.server.every(({ count }) => count <= 2), { title: 'no count exceeds two', only: ['reliable'] }),
  sometimes('two', ({ nodes }) => nodes.server[0].count === 2, { title: 'a server counts two', only: ['reliable'] }),
  sometimes('nine', ({ nodes }) => nodes.server[0].count === 9, { only: ['reliable'], refuted: { reliable: 'there are two clients' } }),
  always('inner', () => true, { title: 'a fact about internals', lemma: true }),
]
const variants = [{ variant: countingSuite.variants[0].protocol, caughtBy: 'bounded' }]
describe('outer', () => testSuite(suite(counting, properties, { variants, waived: { inner: 'not needed' } }), { runs: 20 }))
`

/** Returns each test as `status name`. */
async function testsUnder(...filter: string[]): Promise<string[]> {
  const cwd = createLinkedProject()
  writeFileSync(join(cwd, 'counter.ts'), blocks('docs/guide/running-checks.md', 'ts')[0]!)
  writeFileSync(join(cwd, 'names.test.js'), SUITE)
  await vitest(cwd, '--reporter=json', '--outputFile=results.json', ...filter)
  const report = JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8'))
  const tests: { status: string; title: string }[] = report.testResults[0].assertionResults
  return tests.map(({ status, title }) => `${status} ${title}`)
}

test('a test has the title that reports show, and a sometimes is reachable', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  expect(await testsUnder()).toEqual([
    "passed reliable: 'no count exceeds two' holds",
    "passed reliable: 'a server counts two' is reachable",
    "passed reliable: 'nine' is unreachable, as expected",
    "passed counts-double is caught by 'no count exceeds two'",
    "skipped 'a fact about internals' is waived: not needed",
  ])
})
