import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { defineConfig } from 'vitest/config'
import { boundImports } from './test/harness/bound-imports.js'
import { slowestFilesReporter } from './test/harness/slowest-files.js'
import { isThorough } from './test/harness/thorough.js'
import { V8_FLAGS } from './test/harness/v8-flags.js'
import { GroupSequencer, groupedForks } from './test/harness/worker-groups.js'

const at = (path: string) => join(import.meta.dirname, path)
const paths: Record<string, [string]> = JSON.parse(readFileSync(at('tsconfig.json'), 'utf8')).compilerOptions.paths
const LEAVES = ['real-code', 'real-systems', 'sharding']
const NOT_TESTS = ['**/node_modules/**', '**/dist/**', 'dist-*/**', 'cli/init/template/**']
const slowestFiles = Number(process.env.FAULTLINE_SLOWEST_FILES ?? 0)

export default defineConfig(({ mode }) => ({
  plugins: [boundImports],
  resolve: {
    // Public entry points resolve to their sources, not to the last build.
    alias: Object.entries(paths).map(([name, [source]]) => ({
      find: new RegExp(`^${name.replace('*', '(.*)')}$`),
      replacement: at(source.replace('*', () => '$1')),
    })),
  },
  test: {
    projects: [
      { extends: true, test: { name: 'core', include: ['**/*.test.ts'], exclude: LEAVES.map((leaf) => `${leaf}/**`) } },
      ...LEAVES.map((leaf) => ({ extends: true, test: { name: leaf, include: [`${leaf}/**/*.test.ts`] } })),
    ],
    // `npm test` has a mode of its own, because projects ignore the flag `--exclude`.
    exclude: [...NOT_TESTS, ...(mode === 'unit' ? ['**/*.integration.test.ts'] : [])],
    tags: [
      { name: 'long', description: 'run by `.ci/run --full`, and not by every landing' },
      {
        name: 'proof',
        description: 'a search of many millions of states, or one as costly, run by `npm run test:proofs`',
      },
    ],
    // Reloading the protocols and checkers for each file would take longer than most tests.
    isolate: false,
    pool: groupedForks,
    sequence: { sequencer: GroupSequencer },
    ...(slowestFiles > 0 && { reporters: ['default', slowestFilesReporter(slowestFiles)] }),
    globalSetup: ['test/harness/global-setup.ts'],
    setupFiles: ['test/harness/setup.ts'],
    // On a busy machine, any command may become long enough to log its progress.
    env: { FAULTLINE_PROGRESS_SECONDS: '0' },
    testTimeout: isThorough ? 3_600_000 : 300_000,
    hookTimeout: 300_000,
    // Integration tests often wait for other processes, which need cores of their own.
    maxWorkers: 3,
    // The workers fill the cores, unless a run has only a few long files, as `npm run test:release` does.
    maxConcurrency: 1,
    execArgv: [...V8_FLAGS],
  },
}))
