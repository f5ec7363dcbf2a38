/** Divides the test files into areas, which `.ci/run` and the jobs of the GitHub workflow run separately. */
import { readdirSync } from 'node:fs'

/** A file belongs to the first area that lists a folder above it. The last area has all remaining files. */
export const AREAS: Readonly<Record<string, readonly string[]>> = {
  package: ['test/package', 'test/compatibility', 'test/loader'],
  pages: ['test/viewer', 'test/site', 'cli/pages', 'traces'],
  'real-code': ['programs', 'test/simulation', 'test/implementation', 'test/libraries', 'examples'],
  'real-systems': ['checkers', 'systems', 'test/conformance', 'test/local', 'test/recording', 'test/servers'],
  catalogue: ['models', 'properties'],
  searches: ['kernel', 'explore', 'test/soundness', 'test/progress'],
  commands: ['.'],
}

const isBelow = (file: string, folder: string): boolean => folder === '.' || file.startsWith(`${folder}/`)

export const areaOf = (file: string): string =>
  Object.keys(AREAS).find((area) => AREAS[area]!.some((folder) => isBelow(file, folder)))!

export function checkArea(area: string): void {
  if (!Object.hasOwn(AREAS, area))
    throw new Error(`expected a test area (${Object.keys(AREAS).join(', ')}), got ${area}`)
}

const GENERATED_FOLDER = /^(node_modules|dist(-.*)?|\.git)$/

/** Paths from the root. */
export const listTestFiles = (folder = ''): string[] =>
  readdirSync(new URL(`../../${folder}`, import.meta.url), { withFileTypes: true }).flatMap((entry) => {
    if (entry.isDirectory()) return GENERATED_FOLDER.test(entry.name) ? [] : listTestFiles(`${folder}${entry.name}/`)
    return entry.name.endsWith('.test.ts') ? folder + entry.name : []
  })
