/** After the results, records the costs or lists the tests that have outgrown their tier, and says what did not run. */
import type { RunnerTestFile } from 'vitest'
import type { TestProject } from 'vitest/node'
import { isDataAbsent, NO_DATA_NOTICE } from './conformance/data.js'
import { listTestFiles } from './tiers/areas.js'
import { readCosts, testKey, writeCosts } from './tiers/costs.js'
import { hasOutgrownTier, measuredFile, updatedCosts } from './tiers/measurements.js'

export function setup({ vitest, config }: TestProject): () => void {
  const { mode } = JSON.parse(config.env.FAULTLINE_TEST_SELECTION!)
  return () => {
    const files = vitest.state.getFiles()
    if (mode === 'record') recordCosts(files)
    else if (mode !== 'thorough') listOutgrown(files)
    if (mode === 'quick' || mode === 'commit')
      console.log('Tests of other tiers count as skipped. `bash .ci/run --full` runs all tiers.')
    const neededData = files.some(({ name }) => name.startsWith('test/conformance/'))
    if (neededData && isDataAbsent) console.error(`\nINCOMPLETE. ${NO_DATA_NOTICE}\n`)
  }
}

function recordCosts(files: readonly RunnerTestFile[]): void {
  const existing = new Set(listTestFiles())
  const costs = Object.fromEntries(Object.entries(readCosts()).filter(([name]) => existing.has(name)))
  for (const file of files.filter(({ result, tasks }) => result?.state !== 'skip' && tasks.length > 0))
    costs[file.name] = updatedCosts(file.name, measuredFile(file), costs[file.name])
  writeCosts(costs)
}

function listOutgrown(files: readonly RunnerTestFile[]): void {
  const outgrown = files.flatMap(measuredFile).filter(hasOutgrownTier)
  if (outgrown.length === 0) return
  console.log(
    'These tests have outgrown their tier. Make them cheaper, or defer them with `npm run test:record -- FILE`:',
  )
  for (const { test, seconds } of outgrown.sort((a, b) => b.seconds - a.seconds))
    console.log(`  ${seconds.toFixed(1)} CPU s, ${test.tags![0]}: ${test.file.name} > ${testKey(test.fullTestName)}`)
}
