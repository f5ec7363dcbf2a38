// Prints docs/guide/contracts.md, with its table of fields generated from test/suites/contract-fields.ts.
import { readFileSync } from 'node:fs'
import { transformSync } from 'esbuild'

const read = (path) => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8')
const { code } = transformSync(read('test/suites/contract-fields.ts'), { loader: 'ts' })
const { TABLE_HEADING, contractFieldsTable } = await import(`data:text/javascript,${encodeURIComponent(code)}`)

const page = read('docs/guide/contracts.md')
const start = page.indexOf(TABLE_HEADING)
if (start < 0) throw new Error('expected the table of fields in docs/guide/contracts.md')
process.stdout.write(page.slice(0, start) + contractFieldsTable() + page.slice(page.indexOf('\n\n', start)))
