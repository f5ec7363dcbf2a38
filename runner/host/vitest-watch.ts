/**
 * Makes Vitest's watch mode rerun a test file when a file changes that it only names, such as a simulated program.
 *
 * Vitest has no public way to say so from a test. This is the call by which its own loader reports the imports that Vite does
 * not see. A version without it reruns the test only for the files that it imports.
 */

interface VitestWorker {
  readonly filepath?: string
  readonly rpc?: { ensureModuleGraphEntry(file: string, importer: string): Promise<void> }
}

/** Does nothing outside Vitest's watch mode. */
export function watchInVitest(files: readonly string[]): void {
  const { filepath, rpc } = (globalThis as { __vitest_worker__?: VitestWorker }).__vitest_worker__ ?? {}
  if (process.env.VITEST_MODE !== 'WATCH' || filepath === undefined || rpc === undefined) return
  for (const file of files.map((each) => each.replaceAll('\\', '/')))
    if (!file.includes('/node_modules/')) rpc.ensureModuleGraphEntry(file, filepath).catch(() => {})
}
