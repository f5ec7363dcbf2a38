import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig, type Plugin } from 'vitest/config'
import { boundImports } from './test/bound-imports.js'
import { listTestFiles } from './test/tiers/areas.js'
import { readCosts } from './test/tiers/costs.js'
import { groupedForks, groupFiles, groupSequencer } from './test/tiers/scheduling.js'
import { TEST_TAGS, TestSelection } from './test/tiers/selection.js'
import { V8_FLAGS } from './test/v8-flags.js'

const at = (path: string) => fileURLToPath(new URL(path, import.meta.url))
const paths: Record<string, [string]> = JSON.parse(readFileSync(at('tsconfig.json'), 'utf8')).compilerOptions.paths

function selectTests(mode: string) {
  const { FAULTLINE_TEST_AREA: area, FAULTLINE_TEST_SLICE: slice } = process.env
  const selection = new TestSelection({ mode, area, slice }, readCosts())
  const files = listTestFiles().filter((file) => selection.loads(file))
  const grouping = groupFiles(files, selection)
  return {
    include: files,
    pool: groupedForks(grouping),
    sequence: { sequencer: groupSequencer(grouping) },
    tags: TEST_TAGS,
    ...(selection.tagsFilter && { tagsFilter: [selection.tagsFilter] }),
    runner: './test/tiers/runner.ts',
    env: {
      FAULTLINE_TEST_SELECTION: JSON.stringify(selection.options),
      // On a busy machine, any command may become long enough to log its progress.
      FAULTLINE_PROGRESS_SECONDS: '0',
      ...(mode === 'thorough' && { FAULTLINE_THOROUGH: '1', FAULTLINE_LARGE: '1' }),
    },
  }
}

/** The mode is part of the key of Vitest's module cache. Here it only selects tests, so the tiers can share the cache. */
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
    ...selectTests(mode),
    // Reloading the protocols and checkers for each file would take longer than most tests.
    isolate: false,
    globalSetup: ['test/global-setup.ts'],
    setupFiles: ['test/setup.ts'],
    testTimeout: mode === 'thorough' ? 3_600_000 : 300_000,
    hookTimeout: 300_000,
    experimental: { fsModuleCache: true },
    // Quick tests are CPU-bound. Integration tests often wait for other processes, which need cores of their own.
    maxWorkers: mode === 'quick' ? Math.min(availableParallelism(), 6) : 3,
    execArgv: mode === 'thorough' ? [] : [...V8_FLAGS],
  },
}))
