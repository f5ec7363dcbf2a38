// Decides whether layers.mjs allows an import. The rules see resolved paths, so the spelling of a path does not matter.
import { isBuiltin } from 'node:module'
import { posix } from 'node:path'
import { CATALOGUE_IMPORTERS, EXCEPTIONS, FOLDERS, LAYERS, LEAF_IMPORTERS, SUBLAYERS } from './layers.mjs'

/**
 * Returns the reason to refuse an import, if there is one. `loadedBy` gives the specifiers that a file imports at run time.
 * @typedef {(file: string, target: string, loadedBy: (file: string) => string[]) => string | undefined} Rule
 */

const TOP_LEVEL = Object.keys(FOLDERS)
const LEAVES = TOP_LEVEL.filter((folder) => FOLDERS[folder].isLeaf)
const CORE = ['index.ts', ...TOP_LEVEL.slice(0, TOP_LEVEL.indexOf(LEAVES[0]))]
const ORDERS = {
  ...Object.fromEntries(Object.entries(LAYERS).map(([folder, layers]) => [folder, Object.keys(layers)])),
  ...SUBLAYERS,
}
/** These are imported only through an entry file. The commands of a leaf share the files of `cli/`. */
const WITH_ENTRY_FILES = [
  ...TOP_LEVEL.slice(0, TOP_LEVEL.indexOf('cli')),
  ...LEAVES,
  'real-systems/audit',
  'real-systems/recording',
  'real-systems/servers',
]
/** These programs stand for those of a user. */
const EXAMPLES = ['examples', 'cli/init/template']
/** The benchmarks run these as programs of their own. */
const PEERS = ['tools/bench/peers/random', 'tools/bench/peers/specifications']
const VIEWER = 'traces/viewer'

const isWithin = (path, folder) => `${path}/`.startsWith(`${folder}/`)
const isWithinAny = (path, folders) => folders.some((folder) => isWithin(path, folder))
const topOf = (path) => path.split('/')[0]
const isTest = (path) => /\.test(-d)?\.tsx?$|^([^/]+\/)?test\//.test(path)
const isEntryFile = (path) => /(^|\/)(index|internal)\.ts$/.test(path)
const isRelative = (specifier) => specifier.startsWith('.')
const resolve = (file, specifier) => posix.join(posix.dirname(file), specifier).replace(/\.js$/, '.ts')
const listed = (folders) => new Intl.ListFormat('en').format(folders.map((folder) => `${folder}/`))

function optionsOf(file) {
  const top = topOf(file)
  const exception = Object.keys(EXCEPTIONS).findLast((path) => isWithin(file, path))
  const below = TOP_LEVEL.slice(0, TOP_LEVEL.indexOf(top))
  const { imports = below, uses = [] } = { ...FOLDERS[top], ...EXCEPTIONS[exception] }
  return { owner: exception ?? top, imports: LEAF_IMPORTERS.includes(file) ? [...imports, ...LEAVES] : imports, uses }
}

/** @type {Rule} */
function folderRule(file, target) {
  if (isWithin(target, VIEWER) && !isWithin(file, VIEWER)) return 'the viewer is bundled separately, for the browser'
  const { owner, imports } = optionsOf(file)
  if (topOf(target) === topOf(file) || isWithinAny(target, imports)) return undefined
  if (LEAVES.includes(topOf(target)))
    return `${topOf(target)}/ is a leaf. Move what both need into the core, or let the leaf pass it in`
  return `${owner} may import ${imports.length === 0 ? 'no other folder' : `only ${listed(imports)}`}`
}

/** @type {Rule} */
function layerRule(file, target) {
  for (const [folder, order] of Object.entries(ORDERS)) {
    const rankOf = (path) => order.findIndex((layer) => isWithin(path, `${folder}/${layer}`))
    const rank = rankOf(file)
    if (rank < 0 || rank === order.length - 1) continue
    // The entry file of an enclosing folder also exports the higher layers.
    const isEnclosingEntry = isEntryFile(target) && isWithin(folder, posix.dirname(target))
    if (rankOf(target) > rank || isEnclosingEntry)
      return `${folder}/${order[rank]} may import only lower layers, by their own files. Move what both need down`
  }
  return undefined
}

/** Follows imports only within `properties/`, because the rule itself covers the files of the other folders. */
function loadsModel(start, loadedBy) {
  const reached = new Set([start])
  for (const file of reached)
    if (topOf(file) === 'properties')
      for (const specifier of loadedBy(file).filter(isRelative)) reached.add(resolve(file, specifier))
  return reached.values().some((file) => topOf(file) === 'models')
}

/** @type {Rule} */
function catalogueRule(file, target, loadedBy) {
  const isOfCatalogue = isWithinAny(file, ['models', 'properties']) && !isWithin(file, 'properties/kinds')
  const mayLoad = isOfCatalogue || !CORE.includes(topOf(file)) || CATALOGUE_IMPORTERS.includes(file)
  if (mayLoad || !loadsModel(target, loadedBy)) return undefined
  return 'it loads shipped models. The property language is in properties/kinds/index.ts'
}

/** @type {Rule} */
function entryFileRule(file, target) {
  const entered = WITH_ENTRY_FILES.find((folder) => isWithin(target, folder) && !isWithin(file, folder))
  if (entered === undefined || isEntryFile(target) || /^properties\/suites\/[^/]+\/suite\.ts$/.test(target))
    return undefined
  // Node runs the scripts of the build without a compiler, and so cannot load an entry file.
  if (/^tools\/[^/]+\.mjs$/.test(file)) return undefined
  // A model's index.ts is public, and holds only what the author of a variant needs.
  if (topOf(file) === 'properties' && /^models\/[^/]+\//.test(target)) return undefined
  return `import ${entered}/ through an index.ts or an internal.ts`
}

/** @type {Rule} */
function pathRefusal(file, target, loadedBy) {
  if (isWithinAny(file, EXAMPLES))
    return isWithin(target, posix.dirname(file))
      ? undefined
      : 'an example imports the package by its name, as a user does'
  if (topOf(file) === 'tools' && (isTest(target) || topOf(target) === 'dist')) return undefined
  if (isTest(target)) return 'only tests and tools import the files of tests'
  if (topOf(file) === 'site') return undefined
  return [folderRule, layerRule, catalogueRule, entryFileRule].map((rule) => rule(file, target, loadedBy)).find(Boolean)
}

/** @type {Rule} */
function packageRefusal(file, specifier) {
  // Hashing is pure, so it is allowed everywhere.
  if (isWithinAny(file, EXAMPLES) || specifier === 'node:crypto') return undefined
  const name = isBuiltin(specifier) ? 'node' : topOf(specifier)
  if (topOf(file) === 'site' && name !== 'vitest') return undefined
  if (name === 'faultline') return "the package's own source imports its files by their relative paths"
  const { owner, uses } = optionsOf(file)
  if (!['node', 'fast-check', 'vitest'].includes(name) || uses.includes(name)) return undefined
  return `${owner} may not depend on ${name}. Let a folder that does pass in what is needed`
}

/**
 * Whether the rules apply to a file, given by its path from the top of the tree. Tests may import anything. The files
 * beside the main entry point are configuration, which no source may import.
 * @param {string} file
 */
export const hasRules = (file) =>
  !isTest(file) && !isWithinAny(file, PEERS) && (file.includes('/') || file === 'index.ts')

/**
 * Returns the folder of `file` if layers.mjs should list it and does not.
 * @param {string} file
 */
export function findUnlistedFolder(file) {
  const [top, layer] = file.split('/').slice(0, -1)
  if (top !== undefined && !(top in FOLDERS)) return top
  return top in LAYERS && layer !== undefined && !(layer in LAYERS[top]) ? `${top}/${layer}` : undefined
}

/**
 * Returns why `file` may not import `specifier`, or undefined if it may.
 * @type {Rule}
 */
export const refusalOf = (file, specifier, loadedBy) =>
  isRelative(specifier) ? pathRefusal(file, resolve(file, specifier), loadedBy) : packageRefusal(file, specifier)
