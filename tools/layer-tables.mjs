// Generates the tables of the architecture page from layers.mjs.
import { readFileSync } from 'node:fs'
import { FOLDERS, LAYERS } from './layers.mjs'

const ARCHITECTURE = 'docs/internals/architecture.md'

function architecturePage() {
  const tables = [
    ['folder', Object.entries(FOLDERS).map(([folder, { holds }]) => [folder, holds])],
    ...Object.entries(LAYERS).map(([folder, layers]) => [`in \`${folder}/\``, Object.entries(layers)]),
  ]
  let page = readFileSync(new URL(`../${ARCHITECTURE}`, import.meta.url), 'utf8')
  for (const [title, rows] of tables) {
    const heading = `| ${title} | holds |`
    const start = page.indexOf(heading)
    if (start < 0) throw new Error(`expected the table ${heading} in ${ARCHITECTURE}`)
    const table = [heading, '|---|---|', ...rows.map(([name, holds]) => `| \`${name}/\` | ${holds} |`)].join('\n')
    page = page.slice(0, start) + table + page.slice(page.indexOf('\n\n', start))
  }
  return page
}

/** The path and the content of the generated page. */
export const layerPages = [[ARCHITECTURE, architecturePage()]]
