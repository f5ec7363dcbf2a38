/** Detects a model that imports another installation of Faultline than the one that is running. */
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findInAncestors, PACKAGE, realPathOrSelf, warn } from '../runner/platform/index.js'

const MANIFEST = join('node_modules', 'faultline', 'package.json')

/** What a model is derived from is known only to the installation that it imports. */
export function warnAboutOtherInstallation(modelFiles: readonly string[]): void {
  const own = realPathOrSelf(fileURLToPath(PACKAGE))
  for (const file of modelFiles) {
    const imported = findInAncestors(dirname(realPathOrSelf(resolve(file))), MANIFEST)
    if (imported === undefined || realPathOrSelf(imported) === own) continue
    warn(
      `${file} imports the Faultline in ${dirname(imported)}, but this command is the one in ${dirname(own)}, so a variant is not compared with its base. Use npx faultline in the model's project`,
    )
    return
  }
}
