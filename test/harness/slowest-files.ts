/** A reporter that says where the time of a run went. `.ci/run` asks for it by setting `FAULTLINE_SLOWEST_FILES` to a number of files. */
import type { Reporter, TestModule } from 'vitest/node'

export interface FileTime {
  readonly file: string
  /** CPU time spent loading and running the file, including its child processes. */
  readonly seconds: number
}

const totalOf = (times: readonly FileTime[]): number => times.reduce((sum, { seconds }) => sum + seconds, 0)

export function slowestFilesText(times: readonly FileTime[], limit: number): string {
  const slowest = times.toSorted((a, b) => b.seconds - a.seconds).slice(0, limit)
  const [part, whole] = [slowest, times].map((each) => Math.round(totalOf(each)))
  const rows = slowest.map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${file}`)
  return [`The ${slowest.length} slowest of ${times.length} test files took ${part} of ${whole} CPU s:`, ...rows].join(
    '\n',
  )
}

const timeOf = (module: TestModule): FileTime => ({
  file: module.relativeModuleId,
  seconds: module.meta().cpuSeconds ?? 0,
})

export const slowestFilesReporter = (limit: number): Reporter => ({
  onTestRunEnd: (modules) => console.log(`\n${slowestFilesText(modules.map(timeOf), limit)}\n`),
})
