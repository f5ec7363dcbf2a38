/** The figures of the tour and the home page are the counterexamples that `check` finds. Vitest's `--update` redraws them. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseTrace } from '../../traces/index.js'
import { reportOf } from '../../traces/report/index.js'
import { createProject, read } from '../cli/docs-project.js'
import { quickly } from '../cli/run.js'
import { figureOf } from './figure.js'
import { tourModels } from './pages.js'

const models = tourModels()

test.each([{ page: 'README.md', file: 'payments.ts' }, ...models])('the figures of $file', async ({ page, file }) => {
  const cwd = createProject(page)
  await quickly(['check', file, '--no-database', '--out', 'traces'], { cwd })
  const traces = readdirSync(join(cwd, 'traces'))
  expect(traces).toHaveLength(1)
  const report = reportOf(parseTrace(readFileSync(join(cwd, 'traces', traces[0]!), 'utf8'), file))
  const path = `../../docs/images/runs/${file.replace(/\.ts$/, '')}`
  await expect(figureOf(report, 'wide')).toMatchFileSnapshot(`${path}.svg`)
  await expect(figureOf(report, 'narrow')).toMatchFileSnapshot(`${path}.narrow.svg`)
})

test.each(models)('$page shows its figure before its model', ({ page, file }) => {
  expect(read(page).split('```')[0]).toContain(`](../images/runs/${file.replace(/ts$/, 'svg')})`)
})
