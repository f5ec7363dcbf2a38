// Compiles the scripts that run inside the simulation sandbox. Synchronous, because tests compile them on demand.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { buildSync } from 'esbuild'

const GUEST = 'real-code/simulation/guest'

/**
 * Converts the import and export statements that esbuild prints. Its own CommonJS output defines two getters for each
 * export, which would double the time that a node needs to load a small part.
 */
function toCommonJs(text) {
  return text
    .replace(
      /\bimport(\{[^}]*\})from("[^"]+");/g,
      (_, names, id) => `const${names.replaceAll(' as ', ':')}=require(${id});`,
    )
    .replace(
      /\bexport(\{[^}]*\});\n$/,
      (_, names) => `module.exports=${names.replace(/([\w$]+) as ([\w$]+)/g, '$2:$1')}`,
    )
}

function bundle(root, entryPoints, external) {
  const { outputFiles } = buildSync({
    absWorkingDir: root,
    entryPoints,
    external,
    outdir: 'guest',
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'browser',
    target: 'node26',
    minifyWhitespace: true,
    logLevel: 'warning',
  })
  return Object.fromEntries(outputFiles.map(({ path, text }) => [basename(path, '.js'), toCommonJs(text)]))
}

/** Each file of the library becomes a script of its own. */
export function compileGuest(root) {
  const folder = `${GUEST}/environment/library`
  const files = readdirSync(join(root, folder)).map((file) => `${folder}/${file}`)
  const siblings = files.map((file) => `./${basename(file, '.ts')}.js*`)
  const library = bundle(root, files, ['../core.js*', 'node:*', ...siblings])
  return { core: bundle(root, [`${GUEST}/main.ts`], []).main, library }
}

export async function writeGuest(root, outdir) {
  mkdirSync(join(outdir, 'parts'), { recursive: true })
  writeFileSync(join(outdir, 'parts/guest.json'), JSON.stringify(compileGuest(root)))
}
