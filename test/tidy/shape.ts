/** Guards on the shape of modules: length, number of exports, and header comments. */
import { codeOf, isInTestFolder, isTest, type Source } from './source.js'

export const LINES_MAX = 400
export const LINES_NOTABLE = 250
export const NAMES_MAX = 50

/** Limits for the entry files that exceed `NAMES_MAX`. They may only decrease. */
const WIDE: Readonly<Record<string, number>> = {
  'checkers/index.ts': 66,
  'index.ts': 52,
  'kernel/index.ts': 110,
  'runner/platform/index.ts': 55,
}

export const linesOf = ({ text }: Source): number => text.split('\n').length - 1

export function isTooLong(source: Source): string[] {
  const lines = linesOf(source)
  return lines <= LINES_MAX ? [] : [`${source.path}: expected at most ${LINES_MAX} lines, got ${lines}`]
}

export const isFacade = ({ path }: Source): boolean => /(^|\/)(index|internal)\.ts$/.test(path)

/** Names that a façade exports, types included. */
export function namesOf(source: Source): string[] {
  const code = codeOf(source, { texts: false })
  const lists = [...code.matchAll(/\bexport\s+(?:type\s+)?\{([^}]*)\}/g)].flatMap((match) => match[1]!.split(','))
  const declared = [...code.matchAll(/\bexport\s+(?:async\s+)?(?:const|function|class|interface|type|enum)\s+(\w+)/g)]
  const named = lists.map((name) =>
    name
      .replace(/.*\bas\b/, '')
      .replace(/\btype\b/, '')
      .trim(),
  )
  return [...named.filter((name) => name !== ''), ...declared.map((match) => match[1]!)]
}

export function isTooWide(source: Source): string[] {
  if (!isFacade(source)) return []
  const names = namesOf(source).length
  const limit = WIDE[source.path] ?? NAMES_MAX
  if (/\bexport\s*(type\s*)?\*\s*from\b/.test(codeOf(source)))
    return [`${source.path}: expected a façade that lists its names, got export *`]
  // The names of a model are pinned instead, by test/tidy/exports.test.ts.
  if (names <= limit || /^models\/.+\//.test(source.path)) return []
  return [`${source.path}: expected at most ${limit} names (aim for about 15), got ${names}`]
}

/** Flags a module without a header comment. Tests next to their module are exempt. */
export function saysNothing({ path, text }: Source): string[] {
  if ((isTest(path) && !isInTestFolder(path)) || /\.config\.ts$/.test(path)) return []
  const opening = text.replace(/^#!.*\n/, '')
  return /^\/\*\*[\s\S]*?\w[\s\S]*?\*\//.test(opening)
    ? []
    : [`${path}: expected a first comment /** … */ that says what the module is for, got none`]
}

/** An index.ts in `models/shared` would be a public entry point. `models/index.ts` is its façade. Each part of the claims has its own. */
const NO_FACADE = ['models/shared', 'real-systems/claims']

/** Flags the folders that have no index.ts: top-level ones, or the parts of those that only group features. */
export function withoutFacade(sources: readonly Source[]): string[] {
  const folders = new Set(
    sources.flatMap(({ path }) => {
      const [first, second, third] = path.split('/')
      if (second === undefined || isTest(path) || ['cli', 'examples', 'site', 'tools'].includes(first!)) return []
      if (!['models', 'real-code', 'real-systems', 'runner', 'sharding'].includes(first!)) return [first!]
      return third === undefined || NO_FACADE.includes(`${first}/${second}`) ? [] : [`${first}/${second}`]
    }),
  )
  const paths = new Set(sources.map(({ path }) => path))
  return [...folders]
    .filter((folder) => !paths.has(`${folder}/index.ts`))
    .map((folder) => `${folder}: expected a façade index.ts, got none`)
}

/**
 * Exempt folders: each model is its own namespace, the engine is AssemblyScript, the simulation's library uses standard
 * names, and the rest is not product code.
 */
const OWN_NAMESPACE = /^(models|tools|examples|site)\/|\/(wasm|environment\/library|testing|reference|template)\//
/** The image has this file in place of another, with the same exports. */
const IMAGE_SUBSTITUTE = 'runner/loading/suites-on-demand.ts'

/** Exported names that more than one file declares. */
export function declaredTwice(sources: readonly Source[]): string[] {
  const files = new Map<string, Set<string>>()
  for (const { path, text } of sources) {
    if (isTest(path) || OWN_NAMESPACE.test(path) || path === IMAGE_SUBSTITUTE) continue
    for (const [, name] of text.matchAll(
      /^export (?:async |abstract )?(?:const|function\*?|class|interface|type) (\w+)/gm,
    ))
      files.set(name!, (files.get(name!) ?? new Set<string>()).add(path))
  }
  return [...files]
    .filter(([, paths]) => paths.size > 1)
    .map(([name, paths]) => `${name}: expected one meaning, got one each in ${[...paths].join(', ')}`)
}
