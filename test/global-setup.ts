/** After the results, records the duration of each test file and reports missing conformance data. */
import { appendFileSync } from 'node:fs'
import type { TestProject, Vitest } from 'vitest/node'
import { isDataAbsent, NO_DATA_NOTICE } from './conformance/data.js'

export function setup({ vitest }: TestProject): () => void {
  return () => {
    const durationsFile = process.env.FAULTLINE_TEST_DURATIONS
    if (durationsFile) appendFileSync(durationsFile, durationLines(vitest).join(''))
    const neededData = vitest.state.getFilepaths().some((path) => path.includes('/test/conformance/'))
    if (neededData && isDataAbsent) console.error(`\nINCOMPLETE. ${NO_DATA_NOTICE}\n`)
  }
}

/** Seconds, a tab and the path. The time includes loading the file, during which some files plan their cases. */
const durationLines = ({ state }: Vitest): string[] =>
  state.getTestModules().map((module) => {
    const { collectDuration, duration } = module.diagnostic()
    return `${((collectDuration + duration) / 1000).toFixed(1)}\t${module.relativeModuleId}\n`
  })
