/** Resumes the catalogue's searches with their state properties in reverse order, which invalidates every cache of those. */
import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { exhaustiveProperties, exhaustiveSystem } from '../../../properties/internal.js'
import { createSearchWorkers } from '../../../runner/search/threads.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { comparableResult, copyCheckpoint } from '../../../test/searches/checkpoints.js'
import { SMALL_SEARCH_STATES } from '../../../test/searches/declared.js'
import { releaseAfterTest, runAndRelease } from '../../../test/searches/release.js'
import { reductionsFor } from '../declared.js'
import { searchOf } from '../sound-search.js'
import type { Checkpoint } from './breadth-first.js'

const searches = catalogue.flatMap((suite) =>
  suite.exhaustive
    .filter(({ found }) => found!.distinct <= SMALL_SEARCH_STATES && found!.length === undefined && found!.depth > 4)
    .map((exhaustive) => ({ name: `${suite.protocol.name} ${exhaustive.name}`, suite, exhaustive })),
)

splitCases(searches, oneIn(24), (cases) => {
  test.each(cases)('$name', ({ suite, exhaustive }) => {
    const properties = exhaustiveProperties(suite, exhaustive)
    const steps = properties.filter(({ kind }) => kind === 'step')
    const reversed = [...steps, ...properties.filter(({ kind }) => kind !== 'step').reverse()]
    const options = {
      system: exhaustiveSystem(suite.protocol, exhaustive),
      reductions: reductionsFor(properties, exhaustive),
    }
    let last: Checkpoint | undefined
    let offers = 0
    const offer = (take: () => Checkpoint): void => {
      if (++offers === exhaustive.found!.depth) last = copyCheckpoint(take())
    }
    runAndRelease(searchOf(suite.protocol, reversed, { ...options, checkpoints: { offer } }))
    const searchWorkers = { ...createSearchWorkers(2)!, from: 0, isForced: true }
    const [fresh, resumed] = [{}, { searchWorkers, checkpoints: { last, offer() {} } }].map((more) => {
      const search = releaseAfterTest(searchOf(suite.protocol, properties, { ...options, ...more }))
      search.run()
      return search
    })
    expect(resumed!.report().resumed!.states).toBe(last!.progress.judged)
    expect(comparableResult(resumed!, properties)).toEqual(comparableResult(fresh!, properties))
  })
})
