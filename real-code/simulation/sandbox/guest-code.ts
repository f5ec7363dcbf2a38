/** Loads the compiled guest: from the build, or by compiling it when running from the sources. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isBuilt, PACKAGE, PARTS } from '../../../runner/platform/index.js'

interface GuestCode {
  /** Evaluated once for each context. */
  readonly core: string
  /** The parts of the library by name. Each is evaluated for each node that uses it. */
  readonly library: Readonly<Record<string, string>>
}

let loaded: GuestCode | undefined

function read(): GuestCode {
  if (isBuilt) return JSON.parse(readFileSync(new URL('guest.json', PARTS), 'utf8'))
  return createRequire(PACKAGE)('./tools/guest.mjs').compileGuest(fileURLToPath(new URL('.', PACKAGE)))
}

export function loadGuestCode(): GuestCode {
  loaded ??= read()
  return loaded
}
