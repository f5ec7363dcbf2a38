// Writes the generated pages: the API reference, the tables of the command line, contracts and models, and each audited system.
// `layers` is the tables of the architecture page.
// Arguments name the only pages to write: `npm run docs -- models mysql`.
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const at = (path) => join(import.meta.dirname, `../${path}`)
const linked = readFileSync(at('docs/real-systems/audit.md'), 'utf8').matchAll(/\]\(systems\/([\w-]+)\.md\)/g)
const names =
  process.argv.length > 2
    ? process.argv.slice(2)
    : ['api-reference', 'command-line', 'contracts', 'layers', 'models', ...[...linked].map(([, name]) => name)]

/** Returns the page's path, followed by the script that prints the page and its arguments. */
function generatorOf(name) {
  if (name === 'command-line') return ['docs/reference/command-line.md', 'tools/command-line.mjs']
  if (name === 'contracts') return ['docs/guide/contracts.md', 'tools/contract-fields.mjs']
  if (name === 'models') return ['models/README.md', 'dist/cli/main.js', 'list', '--markdown']
  return [`docs/real-systems/systems/${name}.md`, 'dist/cli/main.js', 'audit', name, '--markdown']
}

/** Returns the path and the content of each page of that name. */
async function pagesOf(name) {
  if (name === 'api-reference') return (await import('./api-reference.mjs')).apiPages
  if (name === 'layers') return (await import('./layer-tables.mjs')).layerPages
  const [file, script, ...args] = generatorOf(name)
  return [[file, execFileSync(process.execPath, [at(script), ...args])]]
}

for (const name of new Set(names))
  for (const [file, content] of await pagesOf(name)) {
    mkdirSync(dirname(at(file)), { recursive: true })
    writeFileSync(at(file), content)
    console.log(file)
  }
