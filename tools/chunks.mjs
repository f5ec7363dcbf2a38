// Bundles the sources with rolldown, which puts modules into one chunk if the same entry points and dynamic imports reach them.
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { decode, encode } from '@jridgewell/sourcemap-codec'
import { rolldown } from 'rolldown'

/**
 * Writes the chunks and their source maps, and returns them. `input` and `output` are rolldown's options. `finish` may change
 * the code of a chunk, but must keep its lines.
 */
export async function writeChunks(root, { input, output, finish = (code) => code }) {
  await using bundle = await rolldown({
    cwd: root,
    platform: 'node',
    transform: { target: 'node26' },
    preserveEntrySignatures: 'strict',
    // As package.json declares. It also drops the imports of packages from chunks that do not use them.
    treeshake: { moduleSideEffects: false },
    // Stack traces and pages refer to the code as it was written.
    optimization: { inlineConst: false },
    experimental: { attachDebugInfo: 'none' },
    ...input,
    plugins: [wrapEntryFiles, ...input.plugins],
  })
  const generated = await bundle.generate({
    minify: false,
    charset: 'ascii',
    comments: { annotation: true, jsdoc: false, legal: false },
    // V8 tests on every read whether a `const` is initialised.
    topLevelVar: true,
    // Read on demand by runner/platform/stack.ts and cli/pages/source.
    sourcemap: 'hidden',
    sourcemapExcludeSources: true,
    ...output,
  })
  const chunks = generated.output.filter(({ type }) => type === 'chunk')
  for (const { fileName, code, map } of chunks) {
    const file = join(output.dir, fileName)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, finish(code, file))
    if (map?.sources.length > 0) writeFileSync(`${file}.map`, compactSourceMap(map))
  }
  return chunks
}

const WRAPPER = '?wrapper'

/**
 * Rolldown follows an import through an entry file, such as `index.ts`, to the module that declares the name. But if that file is
 * also an entry point or is imported dynamically, every importer loads all that it exports. So a wrapper takes that role.
 */
const wrapEntryFiles = {
  name: 'wrap-entry-files',
  resolveId: {
    filter: { id: /\b(index|internal)\.[jt]s$/ },
    async handler(specifier, importer, { isEntry, kind }) {
      if (!isEntry && kind !== 'dynamic-import') return null
      return (await this.resolve(specifier, importer)).id + WRAPPER
    },
  },
  load: {
    filter: { id: /\?wrapper$/ },
    handler: (id) => ({ code: `export * from ${JSON.stringify(id.slice(0, -WRAPPER.length))}`, moduleType: 'js' }),
  },
}

/** Keeps exact columns only for models and properties, whose functions pages quote. Other code needs only the line, for stack traces. */
function compactSourceMap({ version, sources, mappings }) {
  const needsColumns = sources.map((source) => /^(\.\.\/)+(models|properties)\//.test(source))
  const lines = decode(mappings).map((segments) =>
    segments
      .filter(([, source, line], i) => needsColumns[source] || line !== segments[i - 1]?.[2])
      .map(([at, source, line, column]) => [at, source, line, needsColumns[source] ? column : 0]),
  )
  return JSON.stringify({ version, sources, names: [], mappings: encode(lines) })
}

/** Whether an import names a package or a module of Node. */
export const isBare = (specifier, importer) => importer !== undefined && /^(node:|@|[\w-]+(\/|$))/.test(specifier)
