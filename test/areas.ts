/** Divides the test files of both tiers into areas, which `.ci/run` and the jobs of the GitHub workflow run separately. */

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

/** Returns the globs that select an area's files with names that match `pattern`. Without an area, they select all. */
export function globsOf(area: string | undefined, pattern: string): { include: string[]; exclude: string[] } {
  if (!area) return { include: [`**/${pattern}`], exclude: [] }
  const names = Object.keys(AREAS)
  if (!names.includes(area)) throw new Error(`expected a test area (${names.join(', ')}), got ${area}`)
  const earlier = names.slice(0, names.indexOf(area)).flatMap((name) => AREAS[name]!)
  return {
    include: AREAS[area]!.map((folder) => (folder === '.' ? `**/${pattern}` : `${folder}/**/${pattern}`)),
    exclude: earlier.map((folder) => `${folder}/**`),
  }
}
