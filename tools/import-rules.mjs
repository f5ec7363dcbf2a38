// Generates the linter's import rules, and the tables of the architecture page, from layers.mjs.
import { readFileSync } from 'node:fs'
import { CATALOGUE_IMPORTERS, EXCEPTIONS, FOLDERS, LAYERS, LEAF_IMPORTERS, SUBLAYERS } from './layers.mjs'

const TOP_LEVEL = Object.keys(FOLDERS)
const LEAVES = TOP_LEVEL.filter((folder) => FOLDERS[folder].isLeaf)
/** The folders of the core that may import `properties/`. */
const ABOVE_PROPERTIES = TOP_LEVEL.slice(TOP_LEVEL.indexOf('properties') + 1, TOP_LEVEL.indexOf(LEAVES[0])).filter(
  (folder) => FOLDERS[folder].imports === undefined,
)
const ORDERS = {
  ...Object.fromEntries(Object.entries(LAYERS).map(([folder, layers]) => [folder, Object.keys(layers)])),
  ...SUBLAYERS,
}
/** The packages that a folder may import only if it `uses` them. Hashing is pure, so it is allowed everywhere. */
const PACKAGES = { node: ['node:*', 'node:*/*', '!node:crypto'], 'fast-check': ['fast-check'], vitest: ['vitest'] }
/** The linter matches the text of an import, so a pattern must allow for the depth of the importing file. */
const UPWARDS = '{..,../..,../../..,../../../..}'
/** The viewer has a folder `explore/` of its own. */
const VIEWER_EXPLORE = '!{.,..}/explore/*'

const anyOf = (names) => (names.length === 1 ? names[0] : `{${names}}`)
const isWithin = (path, folder) => `${path}/`.startsWith(`${folder}/`)

function folderPattern(path, top, { imports = TOP_LEVEL.slice(0, TOP_LEVEL.indexOf(top)), except = [], uses = [] }) {
  const forbidden = TOP_LEVEL.filter((folder) => folder !== top && !imports.includes(folder))
  return {
    message: `${path} may not import this; see tools/layers.mjs.`,
    group: [
      `**/${anyOf([...forbidden, ...except])}/**`,
      path === 'traces/viewer' ? VIEWER_EXPLORE : '**/viewer/**',
      // A leaf has an `api/` and a `cli/` of its own.
      ...imports
        .filter((folder) => folder.includes('/') || LEAVES.includes(folder))
        .map((folder) => `!**/${folder}/**`),
      ...Object.entries(PACKAGES).flatMap(([name, patterns]) => (uses.includes(name) ? [] : patterns)),
      'faultline',
      'faultline/**',
    ],
  }
}

function entryFilePattern(path) {
  return {
    message: 'Import another folder through its index.ts or internal.ts.',
    group: [
      `**/${anyOf([...TOP_LEVEL.slice(0, TOP_LEVEL.indexOf('cli')), ...LEAVES])}/**`,
      ...(isWithin(path, 'real-systems') ? ['../**/{audit,recording,servers}/**'] : []),
      '!**/{index,internal}.js',
      '!**/properties/suites/*/suite.js',
      '!**/test/**',
      // A model's index.ts is public, and holds only what the author of a variant needs.
      ...(isWithin(path, 'properties') ? ['!**/models/*/**'] : []),
      ...(path === 'traces/viewer' ? [VIEWER_EXPLORE] : []),
    ],
  }
}

const CATALOGUE_PATTERN = {
  message:
    'This loads shipped models. Import the property language from properties/kinds/index.ts; see tools/layers.mjs.',
  group: ['**/properties/index.js', '**/properties/suites/**'],
}

function layerPatterns(path) {
  return Object.entries(ORDERS).flatMap(([folder, order]) => {
    const rank = order.findIndex((layer) => isWithin(path, `${folder}/${layer}`))
    if (rank < 0 || rank === order.length - 1) return []
    return {
      message: `${folder}/${order[rank]} may import only lower layers; see tools/layers.mjs.`,
      // The entry file of an enclosing folder also exports the higher layers.
      group: [`${UPWARDS}/${anyOf(order.slice(rank + 1))}/**`, `${UPWARDS}/{index,internal}.js`],
    }
  })
}

function patternsOf(path, overrides = EXCEPTIONS[path]) {
  const [top] = path.split('/')
  const excludesCatalogue = ABOVE_PROPERTIES.includes(top) && !CATALOGUE_IMPORTERS.includes(path)
  return [
    folderPattern(path, top, { ...FOLDERS[top], ...overrides }),
    entryFilePattern(path),
    ...layerPatterns(path),
    ...(excludesCatalogue ? [CATALOGUE_PATTERN] : []),
  ]
}

function leafImporterRule(file) {
  const below = TOP_LEVEL.slice(0, TOP_LEVEL.indexOf(file.split('/')[0]))
  return override([file], patternsOf(file, { imports: [...below, ...LEAVES] }))
}

function override(includes, patterns) {
  const noRestrictedImports = patterns.length === 0 ? 'off' : { level: 'error', options: { patterns } }
  return { includes, linter: { rules: { style: { noRestrictedImports } } } }
}

/** The last entry that includes a file applies to it, so a folder comes before its subfolders. */
function importRules() {
  const paths = new Set([
    ...TOP_LEVEL.filter((folder) => !['test', 'examples', 'site'].includes(folder)),
    ...Object.entries(ORDERS).flatMap(([folder, order]) => order.map((layer) => `${folder}/${layer}`)),
    ...Object.keys(EXCEPTIONS),
  ])
  const mainEntry = folderPattern('index.ts', undefined, { imports: ['kernel', 'properties', 'explore'] })
  const overrides = [
    ...[...paths].map((path) => override([`${path}/**`], patternsOf(path))),
    ...LEAF_IMPORTERS.map(leafImporterRule),
    ...CATALOGUE_IMPORTERS.map((file) => override([file], patternsOf(file))),
    override(['index.ts'], [mainEntry, entryFilePattern('index.ts'), CATALOGUE_PATTERN]),
    override(['site/**'], [{ message: 'site does not import tests.', group: ['**/test/**', 'vitest'] }]),
    override(
      ['examples/**', 'cli/init/template/**'],
      [{ message: 'Examples import the package by its name, as a user does.', group: ['../**'] }],
    ),
    override(
      ['test/**', '*/test/**', '**/*.test.ts', '**/*.test-d.ts', 'tools/bench/peers/{random,specifications}/**'],
      [],
    ),
  ]
  return [
    '// Generated from tools/layers.mjs by `npm run docs -- layers`; biome.json extends this file.',
    '{ "overrides": [',
    overrides.map((entry) => `  ${JSON.stringify(entry)}`).join(',\n'),
    '] }\n',
  ].join('\n')
}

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

/** The path and the content of each generated file. */
export const layerFiles = [
  ['tools/import-rules.jsonc', importRules()],
  [ARCHITECTURE, architecturePage()],
]
