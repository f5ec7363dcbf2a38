/**
 * Recognises the checkpoints of the first release with simulations. They identify a program by the digest of its bundle,
 * and today's bundles differ for the same sources. The options here are part of that format, and must never change.
 */
import { isBuiltin } from 'node:module'
import type { BuildFailure } from 'esbuild'
import { buildOnce } from '../../../runner/compiler/index.js'
import type { Aliases } from './aliases.js'
import type { ProgramBundle } from './bundle.js'
import { instrument } from './instrument.js'

function withBothSpellings(alias: Aliases): Aliases {
  const spellings = (name: string, bare = name.replace(/^node:/, '')) =>
    isBuiltin(bare) ? [bare, `node:${bare}`] : [name]
  return Object.fromEntries(Object.entries(alias).flatMap(([name, to]) => spellings(name).map((one) => [one, to])))
}

/** Returns `undefined` if that release could not bundle the program. */
export function formerDigestOf({ folder, entry }: ProgramBundle, alias: Aliases): string | undefined {
  try {
    const { outputFiles } = buildOnce({
      write: false,
      bundle: true,
      format: 'cjs',
      platform: 'node',
      mainFields: ['module', 'main'],
      logLevel: 'silent',
      absWorkingDir: folder,
      entryPoints: [`./${entry}`],
      outfile: 'program.bundle.js',
      target: 'node20.19',
      supported: { 'for-await': false, 'dynamic-import': false },
      alias: withBothSpellings(alias),
      define: {
        'import.meta.url': '"file:///program.js"',
        'import.meta.filename': '"/program.js"',
        'import.meta.dirname': '"/"',
        __filename: '"/program.js"',
        __dirname: '"/"',
      },
      banner: { js: "'use strict';" },
      external: ['*.node'],
      sourcemap: 'external',
      sourcesContent: false,
    })
    const textOf = (ending: string) => outputFiles.find(({ path }) => path.endsWith(ending))!.text
    return instrument(textOf('.js'), textOf('.js.map')).digest
  } catch (error) {
    if (error instanceof SyntaxError || (error as Partial<BuildFailure>).errors !== undefined) return undefined
    throw error
  }
}
