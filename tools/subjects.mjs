// Installs the libraries that are only subjects of tests and examples, which `npm ci` leaves out, and makes them importable.
import { execFileSync } from 'node:child_process'
import { lstatSync, mkdirSync, readFileSync, readlinkSync, rmSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'

const FOLDER = 'real-code/test/libraries/packages'
const root = dirname(import.meta.dirname)

/** Leaves a package that npm installed, and a link that is right, which a running test may be using. */
function link(target, path) {
  const existing = lstatSync(path, { throwIfNoEntry: false })
  if (existing !== undefined && (!existing.isSymbolicLink() || readlinkSync(path) === target)) return
  rmSync(path, { force: true })
  mkdirSync(dirname(path), { recursive: true })
  symlinkSync(target, path)
}

const installed = execFileSync(join(root, 'tools/frameworks.sh'), [FOLDER], { encoding: 'utf8' }).trim()
link(installed, join(root, FOLDER, 'node_modules'))
// One link each, because their own dependencies, such as Immutable 4, must not shadow Faultline's.
const { dependencies } = JSON.parse(readFileSync(join(root, FOLDER, 'package.json'), 'utf8'))
for (const name of Object.keys(dependencies)) link(join(installed, name), join(root, 'node_modules', name))
