// Generates ES modules that load a dependency with `require`, to shorten start-up.
// docs/internals/testing.md says how to measure whether that still pays.
import { mkdirSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join, relative } from 'node:path'

/** Loaded on the first call, because most commands never use them. */
export const LAZY = [
  '@sveltejs/acorn-typescript',
  'acorn',
  'ajv/dist/2020.js',
  'codemirror-lang-hcl',
  'jsonc-parser',
  'papaparse',
  'string-width',
]
/** CommonJS packages, which `import` would first scan for export names. Both ways yield the same objects. */
const EAGER = ['immutable', 'commander', 'seedrandom', 'picocolors', 'fastest-levenshtein']
/**
 * Development dependencies that ship in `dist/require/`, as CommonJS. The parser of TypeScript is published only as an ES
 * module, and the HCL parser would otherwise install a whole editor.
 */
export const BUNDLED = ['@sveltejs/acorn-typescript', 'codemirror-lang-hcl']
export const PROXIED = [...LAZY, ...EAGER]

/** Keep in sync with cli/pages/bundle.ts, which resolves a proxy back to its package. */
const proxyPath = (outdir, name) => join(outdir, 'require', `${name}.proxy.js`)

/** A rolldown plugin that marks imports for `linkProxies`. The relative path is known only once chunks are placed. */
export const markProxies = {
  name: 'require-proxies',
  resolveId: {
    filter: { id: new RegExp(`^(${PROXIED.join('|')})$`) },
    handler: (name) => ({ id: `require-proxy:${name}`, external: true }),
  },
}

export function linkProxies(code, file, outdir) {
  return code.replace(/"require-proxy:([^"]+)"/g, (_, name) =>
    JSON.stringify(`./${relative(dirname(file), proxyPath(outdir, name)).replaceAll('\\', '/')}`),
  )
}

export function writeProxies(outdir) {
  const require = createRequire(import.meta.url)
  for (const name of PROXIED) {
    const lines = [
      "import { createRequire } from 'node:module'",
      'let cached',
      `const load = () => (cached ??= createRequire(import.meta.url)('${BUNDLED.includes(name) ? `./${basename(name)}.cjs` : name}'))`,
      ...(LAZY.includes(name) ? lazyExports : eagerExports)(require(name)),
    ]
    mkdirSync(dirname(proxyPath(outdir, name)), { recursive: true })
    writeFileSync(proxyPath(outdir, name), `${lines.join('\n')}\n`)
  }
}

/** Forwards the functions and classes of a package, with their static functions. */
export function lazyExports(exported) {
  const functionsOf = (owner) => Object.keys(owner).filter((name) => typeof owner[name] === 'function')
  const forwarders = functionsOf(exported).flatMap((name) => [
    `export ${name === 'default' ? 'default function' : `function ${name}`}(...args) {
  const target = load().${name}
  return new.target ? new target(...args) : target(...args)
}`,
    ...(name === 'default' ? [] : functionsOf(exported[name])).map(
      (member) => `${name}.${member} = (...args) => load().${name}.${member}(...args)`,
    ),
  ])
  // Node offers some CommonJS packages only as a default export.
  return 'default' in exported ? forwarders : [...forwarders, `export default { ${functionsOf(exported).join(', ')} }`]
}

function eagerExports(exported) {
  const names = Object.keys(exported).filter((name) => /^\w+$/.test(name) && name !== 'default')
  return ['export default load()', `export const { ${names.join(', ')} } = load()`]
}
