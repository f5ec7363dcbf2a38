/** After the results, says what did not run for lack of data. */
import type { TestProject } from 'vitest/node'
import { isDataAbsent, NO_DATA_NOTICE } from '../conformance/data.js'

export function setup({ vitest }: TestProject): () => void {
  return () => {
    const neededData = vitest.state.getFiles().some(({ name }) => name.startsWith('test/conformance/'))
    if (neededData && isDataAbsent) console.error(`\nINCOMPLETE. ${NO_DATA_NOTICE}\n`)
  }
}
