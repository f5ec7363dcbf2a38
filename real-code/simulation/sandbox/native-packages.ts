/** Recognises packages with native code: the password hashers, which run in a child process, and the rest, which are refused. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { packageFolderOf } from './module-paths.js'

/** Native code can do anything, so only packages whose functions are known to map data to data may run. */
const HASHERS = ['bcrypt', 'argon2', '@node-rs/argon2']

/** These find or choose the binary of the package that calls them. */
const LOADERS =
  /(^|\/)node_modules\/((@mapbox\/)?node-pre-gyp|node-gyp-build(-optional-packages)?|bindings|detect-libc|require-addon|@neon-rs\/load)\//
const PLATFORM_PACKAGE = /\b(linux|darwin|win32)-(x64|arm64)\b/

const PRISMA_ADVICE =
  'Prisma runs without its native engine from 6.16 on: set engineType = "client" in its generator, and use @prisma/adapter-pg'
const SQLITE_ADVICE = 'SQLite is not simulated. If the service can also use PostgreSQL, give it a postgres() role'
const PORTABLE_PACKAGES: Readonly<Record<string, string>> = {
  bcrypt: 'bcryptjs',
  '@node-rs/bcrypt': 'bcryptjs',
  snappy: 'snappyjs',
}
const ADVICE: Readonly<Record<string, string>> = {
  '.prisma': PRISMA_ADVICE,
  '@prisma/client': PRISMA_ADVICE,
  'better-sqlite3': SQLITE_ADVICE,
  sqlite3: SQLITE_ADVICE,
  libpq: 'Use the JavaScript client of pg, and not pg.native',
}

interface Manifest {
  readonly name?: string
  readonly gypfile?: boolean
  readonly binary?: object
  readonly napi?: object
  readonly optionalDependencies?: object
}

function manifestIn(folder: string): Manifest {
  try {
    return Object(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')))
  } catch {
    return {}
  }
}

/** The published name of the password hasher that `file` belongs to, if any. It may be installed under another. */
export function hasherOf(file: string): string | undefined {
  const folder = packageFolderOf(file.replaceAll('\\', '/'))
  const name = folder && manifestIn(folder).name
  return HASHERS.find((each) => each === name)
}

export const isAddonLoader = (file: string): boolean => LOADERS.test(file)

export function declaresNativeCode(folder: string): boolean {
  const { gypfile, binary, napi, optionalDependencies = {} } = manifestIn(folder)
  return (
    Boolean(gypfile ?? binary ?? napi) ||
    existsSync(join(folder, 'binding.gyp')) ||
    Object.keys(optionalDependencies).some((name) => PLATFORM_PACKAGE.test(name))
  )
}

/** What to do about a package whose native code cannot run. */
export function adviceForNative(name: string): string {
  if (Object.hasOwn(ADVICE, name)) return ADVICE[name]!
  const key = /^\w+$/.test(name) ? name : `'${name}'`
  return Object.hasOwn(PORTABLE_PACKAGES, name)
    ? `Install ${PORTABLE_PACKAGES[name]}, and name it in the options of the simulation: alias: { ${key}: '${PORTABLE_PACKAGES[name]}' }`
    : `Use its JavaScript or WebAssembly build, or replace it with a fake in the options of the simulation: alias: { ${key}: './fake.ts' }`
}
