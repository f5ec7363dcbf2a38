/** Fetches Porcupine (Go) as a module, and builds it with the driver in porcupine.go. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type PublicHistory, porcupineLogs } from '../histories.js'
import { peerSource } from '../paths.js'

const VERSION = 'v1.3.1'
const MODULE = 'github.com/anishathalye/porcupine'

interface PorcupineSetup {
  readonly binary: string
  readonly versions: readonly string[]
  readonly logs: readonly PublicHistory[]
}

/** Prints the reason and returns `undefined` if the driver or the logs are unavailable. */
export function preparePorcupine(): PorcupineSetup | undefined {
  const logs = porcupineLogs()
  const built = logs.length === 0 ? 'no public histories to compare with' : build()
  if (typeof built !== 'string') return { binary: built.binary, versions: [`Porcupine ${VERSION}`, built.go], logs }
  process.stdout.write(`\nPorcupine: absent (${built})\n`)
  return undefined
}

/** Builds the driver in a temporary folder, or returns the reason why it cannot. */
function build(): { readonly binary: string; readonly go: string } | string {
  const version = spawnSync('go', ['version'], { encoding: 'utf8' })
  if (version.status !== 0) return 'no Go compiler'
  const folder = join(tmpdir(), 'faultline-peers', `porcupine-${VERSION}`)
  mkdirSync(folder, { recursive: true })
  copyFileSync(peerSource('porcupine.go'), join(folder, 'main.go'))
  writeFileSync(join(folder, 'go.mod'), `module faultline.invalid/peers\n\ngo 1.27\n\nrequire ${MODULE} ${VERSION}\n`)
  const binary = join(folder, 'driver')
  const made = spawnSync('go', ['build', '-mod=mod', '-o', binary, '.'], { cwd: folder, encoding: 'utf8' })
  if (made.status !== 0) return `it could not be built: ${made.stderr.trim().split('\n').at(-1)}`
  return { binary, go: version.stdout.trim().split(' ').slice(2, 3).join('') }
}
