import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig, type Plugin } from 'vitest/config'
import { globsOf } from './test/areas.js'
import { boundImports } from './test/bound-imports.js'
import { GroupSequencer, groupedForks } from './test/scheduling.js'
import { V8_FLAGS } from './test/v8-flags.js'

const at = (path: string) => fileURLToPath(new URL(path, import.meta.url))
const paths: Record<string, [string]> = JSON.parse(readFileSync(at('tsconfig.json'), 'utf8')).compilerOptions.paths

const INTEGRATION = '*.integration.test.ts'

/** The modes `unit` and `integration` select one tier. Any other mode includes both, so `vitest run FILE` finds any file. */
function filesOf(mode: string): { include: string[]; exclude: string[] } {
  const { include, exclude } = globsOf(
    process.env.FAULTLINE_TEST_AREA,
    mode === 'integration' ? INTEGRATION : '*.test.ts',
  )
  const otherTier = mode === 'unit' ? [`**/${INTEGRATION}`] : []
  return {
    include,
    exclude: [
      'node_modules/**',
      'dist/**',
      'dist-*/**',
      'site/{node_modules,dist,dist-*}/**',
      ...otherTier,
      ...exclude,
    ],
  }
}

/** The mode is part of the key of Vitest's module cache. Here it only selects files, so the tiers can share the cache. */
const sharedCache: Plugin = {
  name: 'shared-cache',
  configResolved: (config) => void Object.assign(config, { mode: 'test' }),
}

export default defineConfig(({ mode }) => ({
  plugins: [boundImports, sharedCache],
  resolve: {
    // Public entry points resolve to their sources, not to the last build.
    alias: Object.entries(paths).map(([name, [source]]) => ({
      find: new RegExp(`^${name.replace('*', '(.*)')}$`),
      replacement: at(source.replace('*', () => '$1')),
    })),
  },
  test: {
    ...filesOf(mode),
    // Reloading the protocols and checkers for each file would take longer than most tests.
    isolate: false,
    pool: groupedForks,
    sequence: { sequencer: GroupSequencer },
    globalSetup: ['test/global-setup.ts'],
    setupFiles: ['test/setup.ts'],
    testTimeout: mode === 'thorough' ? 3_600_000 : 300_000,
    hookTimeout: 300_000,
    // On a busy machine, any command may become long enough to log its progress.
    env: {
      FAULTLINE_PROGRESS_SECONDS: '0',
      ...(mode === 'thorough' && { FAULTLINE_THOROUGH: '1', FAULTLINE_LARGE: '1' }),
    },
    // Unit tests are CPU-bound. Integration tests often wait for other processes, which need cores of their own.
    maxWorkers: mode === 'unit' ? Math.min(availableParallelism(), 6) : 3,
    execArgv: mode === 'thorough' ? [] : [...V8_FLAGS],
  },
}))
