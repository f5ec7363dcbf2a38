// Prints docs/guide/searching-further.md, with its table of budgets generated from runner/check/budgets.ts.
import { readFileSync } from 'node:fs'
import { transformSync } from 'esbuild'

const read = (path) => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8')
const { code } = transformSync(read('runner/check/budgets.ts'), { loader: 'ts' })
const { PHASE_BUDGETS, THOROUGH_FACTOR } = await import(`data:text/javascript,${encodeURIComponent(code)}`)

const HEADING = '| phase | unit | `--quick` | default | `--thorough` | whole catalogue | changed by |'
const rows = Object.values(PHASE_BUDGETS).map(({ phase, unit, flag, isFixed, ...budgets }) => {
  const numbers = [budgets.quick, budgets.default, budgets.default * (isFixed ? 1 : THOROUGH_FACTOR), budgets.catalogue]
  return `| ${[phase, unit, ...numbers.map((number) => number.toLocaleString('en')), flag ? `\`--${flag}\`` : ''].join(' | ')} |`
})
const page = read('docs/guide/searching-further.md')
const start = page.indexOf(HEADING)
if (start < 0) throw new Error('expected the table of budgets in docs/guide/searching-further.md')
const table = [HEADING, '|---|---|--:|--:|--:|--:|---|', ...rows].join('\n')
process.stdout.write(page.slice(0, start) + table + page.slice(page.indexOf('\n\n', start)))
