/** After the results, says what did not run for lack of data, and fails a run whose filters selected no test. */
import type { TestProject } from 'vitest/node'
import { isDataAbsent, NO_DATA_NOTICE } from '../conformance/data.js'

export function setup(project: TestProject): (() => void) | undefined {
  // Each project inherits this file, but the run needs only one conclusion.
  if (!project.isRootProject()) return undefined
  const { state } = project.vitest
  return () => {
    const neededData = state.getFiles().some(({ name }) => name.startsWith('test/conformance/'))
    const tests = state.getTestModules().flatMap(({ children }) => [...children.allTests()])
    if (neededData && isDataAbsent) console.error(`\nINCOMPLETE. ${NO_DATA_NOTICE}\n`)
    else if (tests.length > 0 && tests.every((test) => test.result().state === 'skipped')) {
      console.error('\nerror: every test was skipped. Check the name after -t, and the tags.\n')
      process.exitCode = 1
    }
  }
}
