/** The searches that suites mark as `large`: each can fail, and `npm run test:proofs` repeats its proof. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { oneIn } from '../../../test/harness/long-cases.js'
import { declaredSearch, recordedCountsOf } from '../declared.js'
import { exhaustVerdictOf } from './conclude.js'

/** For each proof, a planted bug that violates its property there. */
const PLANTED_BUGS: Readonly<Record<string, string>> = {
  'raft proof-two-elections': 'votes-for-old-logs',
  'raft proof-three-elections': 'leader-votes',
  'raft proof-four-elections': 'commits-earlier-terms',
  'raft proof-crash': 'forgotten-vote',
  'quorum-store proof-two-reads': 'no-write-back',
  'quorum-store proof-two-writers': 'no-query',
  'quorum-store proof-five-replicas': 'minority-quorum',
  'multi-paxos proof-two-writers': 'ignores-reported-votes',
  'multi-paxos proof-two-elections': 'promise-in-memory',
  'two-phase-commit three-willing': 'decision-not-logged',
  'orchestrated-saga trouble': 'charge-twice',
}

const manual = readFileSync(new URL('../../../docs/examples/raft.md', import.meta.url), 'utf8').split('\n')
const proofs = catalogue.flatMap((suite) =>
  suite.exhaustive
    .filter(({ large }) => large)
    .map((exhaustive) => [`${suite.protocol.name} ${exhaustive.name}`, suite, exhaustive] as const),
)
const inEveryRun = proofs.filter(oneIn(3)).map(([name]) => name)

describe.each(proofs)('%s', (name, suite, exhaustive) => {
  test('is in the manual, with its planted bug', () => {
    const row = manual.find((line) => line.startsWith(`| \`${name.replace(' ', ' --config ')}\``))
    expect(row).toContain(`| \`${PLANTED_BUGS[name]}\` |`)
  })

  test('fails on a planted bug', { tags: inEveryRun.includes(name) ? [] : ['long'], timeout: 600_000 }, () => {
    const bug = suite.variants.find(({ protocol }) => protocol.variant === PLANTED_BUGS[name])!
    const search = declaredSearch(suite, bug, exhaustive, { limits: { states: 10_000_000 } })
    expect(search.run().findings.find(({ property }) => property === bug.caughtBy)!.length).toBeDefined()
    search.release()
  })

  test('proves every property, and reaches every sometimes', { tags: ['proof'], timeout: 900_000 }, () => {
    const search = declaredSearch(suite, null, exhaustive)
    const report = search.run()
    const { properties } = search.model
    search.release()
    expect(report.end).toBe('complete')
    const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined))
    expect(verdicts.filter(({ verdict }) => verdict !== 'valid')).toEqual([])
    expect(recordedCountsOf(report, properties)).toEqual(exhaustive.found)
  })
})
