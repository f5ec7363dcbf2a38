/**
 * Returns the engines of searches to their pool. A new engine reserves 4 GB of address space, which V8 answers with a
 * full garbage collection. That costs more than most searches in tests, so a test should release each search that it starts.
 */
import { onTestFinished } from 'vitest'

interface Releasable {
  release(): void
}

/** Runs a search of which only the report is needed. */
export function runAndRelease<Report>(search: Releasable & { run(): Report }): Report {
  try {
    return search.run()
  } finally {
    search.release()
  }
}

/** Keeps a search readable until the current test ends. A loop should instead release each search before the next. */
export function releaseAfterTest<Search extends Releasable>(search: Search): Search {
  onTestFinished(() => search.release())
  return search
}
