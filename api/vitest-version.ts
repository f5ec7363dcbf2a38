/** The package installs beside any Vitest, so the adapter checks the version that it needs. */
import { createRequire } from 'node:module'
import { UsageError } from '../runner/platform/index.js'

const MAJOR_MIN = 3

function installedVersion(): string | undefined {
  try {
    return createRequire(import.meta.url)('vitest/package.json').version
  } catch {
    return undefined // Vitest may provide its own module to a package that cannot resolve it.
  }
}

export function expectSupportedVitest(version: string | undefined = installedVersion()): void {
  if (version !== undefined && Number.parseInt(version, 10) < MAJOR_MIN)
    throw new UsageError(
      `expected Vitest ${MAJOR_MIN} or newer for testSuite, got ${version}. Upgrade it, or check the suite with: npx faultline check`,
    )
}
