/** Installs the site's locked packages if they are missing, or were installed from another lock file. */
import { execSync } from 'node:child_process'
import { copyFileSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const site = import.meta.dirname
const lock = join(site, 'package-lock.json')
const installed = join(site, 'node_modules/installed-from')

if (!existsSync(installed) || !readFileSync(installed).equals(readFileSync(lock))) {
  execSync('npm ci --include=dev --ignore-scripts --no-audit --no-fund', { cwd: site, stdio: 'inherit' })
  copyFileSync(lock, installed)
}
