// Computes digests of the build inputs.
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'

/** Top-level entries that do not affect the build. */
const OTHERS =
  /^(node_modules|dist.*|test|docs|site|history|faultline-traces|vitest\.config\.ts|.*\.(tgz|md|html)|\..*)$/

/** Each leaf has a folder of tests. The tests of the project templates are copied into the build. */
const isTest = (path) =>
  /\.test(-d)?\.tsx?$|\.snap$|^[\w-]+[\\/]test[\\/]/.test(path) && !/^cli.init.template/.test(path)

export function digestOfSources(root) {
  const digest = createHash('sha256').update(process.version)
  const entries = readdirSync(root, { withFileTypes: true }).filter(({ name }) => !OTHERS.test(name))
  const files = entries.flatMap((entry) => {
    const below = entry.isDirectory()
      ? readdirSync(join(root, entry.name), { withFileTypes: true, recursive: true })
      : [entry]
    return below.filter((each) => each.isFile()).map((each) => join(each.parentPath, each.name))
  })
  for (const file of files.filter((each) => !isTest(relative(root, each))).sort())
    digest.update(`\n${relative(root, file)}\n`).update(readFileSync(file))
  return digest.digest('hex')
}

const PRODUCT = [
  'api',
  'checkers',
  'cli',
  'explore',
  'kernel',
  'models',
  'properties',
  'real-code',
  'real-systems',
  'runner',
  'sharding',
  'traces',
]

/** Identifies the code that computes results, so that shards of different builds are not merged. Equal on every machine. */
export function digestOfProduct(root) {
  const files = PRODUCT.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((name) => `${folder}/${name.replaceAll('\\', '/')}`),
  ).filter((file) => file.endsWith('.ts') && !isTest(file))
  const digest = createHash('sha256')
  for (const file of files.sort())
    digest.update(`\n${file}\n`).update(readFileSync(join(root, file), 'utf8').replaceAll('\r\n', '\n'))
  return digest.digest('hex')
}

/** Digests by path of the files that pages quote, so that a page can detect a file edited after the build. */
export function digestsOfModels(root) {
  const files = ['models', 'properties'].flatMap((folder) =>
    readdirSync(join(root, folder), { withFileTypes: true, recursive: true })
      .filter(({ name }) => name.endsWith('.ts') && !/\.test(-d)?\.ts$/.test(name))
      .map(({ parentPath, name }) => relative(root, join(parentPath, name)).replaceAll('\\', '/')),
  )
  const digestOf = (file) =>
    createHash('sha256')
      .update(readFileSync(join(root, file), 'utf8'))
      .digest('base64url')
  return Object.fromEntries(files.sort().map((file) => [file, digestOf(file)]))
}
