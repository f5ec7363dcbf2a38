/** After the results, reports missing conformance data. */
import type { TestProject } from 'vitest/node'
import { isDataAbsent, NO_DATA_NOTICE } from './conformance/data.js'

export function setup({ vitest }: TestProject): () => void {
  return () => {
    const neededData = vitest.state.getFilepaths().some((path) => path.includes('/test/conformance/'))
    if (neededData && isDataAbsent) console.error(`\nINCOMPLETE. ${NO_DATA_NOTICE}\n`)
  }
}
