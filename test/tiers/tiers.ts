/** The tiers of the tests. Each is a Vitest tag, which a test gets by its recorded cost unless its source names one. */

export const TIERS = [
  { name: 'quick', secondsMax: 0.03, description: 'run by `npm test`' },
  { name: 'commit', secondsMax: 0.5, description: 'added by every `.ci/run`' },
  { name: 'slow', secondsMax: Infinity, description: 'run by `.ci/run --full`, and one slice by every `.ci/run`' },
] as const

export type Tier = (typeof TIERS)[number]

/** Such a test may need servers, a browser or packages that `npm ci` does not install, so it is never quick. */
export const isIntegrationFile = (file: string): boolean => file.endsWith('.integration.test.ts')

/** A test without a recorded cost is in the first tier of its file, so a new or renamed one is never deferred unseen. */
export const tierByCost = (file: string, seconds = 0): Tier =>
  TIERS.slice(isIntegrationFile(file) ? 1 : 0).find(({ secondsMax }) => seconds <= secondsMax)!

/** The innermost tag decides: Vitest lists those of the file and the suites first. */
export const declaredTier = (tags: readonly string[]): Tier | undefined =>
  tags.flatMap((tag) => TIERS.find(({ name }) => name === tag) ?? []).at(-1)
