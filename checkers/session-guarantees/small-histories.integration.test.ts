/** Compares the session guarantees with two independent oracles on all small histories. */
import { describe, expect, test } from 'vitest'
import type { Value } from '../history/index.js'
import {
  historyText,
  operationEvents,
  type Scope,
  type SmallHistory,
  type Step,
  scopeTitle,
  smallHistories,
  transactionEvents,
} from '../testing/small-transactions.js'
import { sessionGuarantees } from './checker.js'
import type { SessionGuarantee } from './evidence.js'
import { type SmallAccess, type SmallUnit, satisfiesGuarantees } from './testing/definition.js'
import { ServerOracle } from './testing/servers.js'

const scopesOf = (sizes: readonly Omit<Scope, 'data' | 'timing'>[]): Scope[] =>
  (['registers', 'lists'] as const).flatMap((data) => sizes.map((size) => ({ ...size, data, timing: 'sessions' })))

const EVERY_LANDING: readonly Scope[] = [
  ...scopesOf([
    { transactions: 3, steps: 3, keys: 1, results: 'arbitrary', hasFaults: true },
    { transactions: 4, steps: 4, results: 'written' },
    { transactions: 2, steps: 4, keys: 1, results: 'versions' },
  ]),
  { data: 'repeated values', transactions: 4, steps: 4, keys: 1, timing: 'sessions', results: 'written' },
]

const LARGER: readonly Scope[] = [
  ...scopesOf([
    { transactions: 4, steps: 4, results: 'written', hasFaults: true },
    { transactions: 5, steps: 5, results: 'versions' },
    { transactions: 3, steps: 5, results: 'versions' },
  ]),
  { data: 'repeated values', transactions: 5, steps: 5, keys: 1, timing: 'sessions', results: 'written' },
]

const ALL: readonly SessionGuarantee[] = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
]
const CHECKED = [...ALL.map((guarantee) => [guarantee]), ALL].map((names) => ({
  names,
  checker: sessionGuarantees(names),
}))

const STATUSES = { ok: 'committed', fail: 'aborted', info: 'unknown' } as const

function accessOf([type, key, value = null]: Step): SmallAccess {
  return { type: type === 'r' ? 'read' : type === 'w' ? 'write' : 'append', key: key as string, value: value as Value }
}

function unitsOf(history: SmallHistory): SmallUnit[][] {
  const sessions: SmallUnit[][] = []
  for (const { process, outcome, steps } of history)
    sessions[process] = [...(sessions[process] ?? []), { status: STATUSES[outcome], accesses: steps.map(accessOf) }]
  return sessions
}

/**
 * A history does not name servers, so for the guarantees on writes a session's reads stand in for one server. The verdict
 * therefore lies between those of the paper's definition with sessions that stay, and with sessions that move.
 */
function contradictsPaper(oracle: ServerOracle, names: readonly SessionGuarantee[], isValid: boolean): boolean {
  if (isValid) return !oracle.holds(names, 'move freely')
  const concernsWrites = names.includes('monotonic-writes') || names.includes('writes-follow-reads')
  return oracle.holds(names, concernsWrites ? 'stay with one server' : 'move freely')
}

function compareScope(scope: Scope): void {
  const hasSingleSteps = scope.steps === scope.transactions
  const verdicts = new Set<string>()
  for (const history of smallHistories(scope)) {
    const events = hasSingleSteps ? operationEvents(history) : transactionEvents(history)
    const paper = hasSingleSteps ? new ServerOracle(history) : undefined
    const units = unitsOf(history)
    for (const { names, checker } of CHECKED) {
      const { verdict, evidence } = checker.check(events)
      const expected = satisfiesGuarantees(units, names) ? 'valid' : 'invalid'
      const words = verdict === 'invalid' ? checker.explain!(evidence!).join(' ') : ''
      const problems = [
        ...(verdict === expected ? [] : [`is ${verdict}`]),
        ...(paper && contradictsPaper(paper, names, verdict === 'valid') ? [`is ${verdict}, unlike in the paper`] : []),
        ...(/undefined|NaN/.test(words) ? [`is explained as: ${words}`] : []),
      ]
      if (problems.length > 0) expect(problems, `${checker.name}:\n${historyText(history)}\n`).toEqual([])
      verdicts.add(`${checker.name} ${verdict}`)
    }
  }
  expect(verdicts.size, 'the scope has valid and invalid histories for each guarantee').toBe(2 * CHECKED.length)
}

describe('every guarantee agrees with its definition on all histories of', () => {
  for (const scope of EVERY_LANDING) test(scopeTitle(scope), () => compareScope(scope))
  for (const scope of LARGER) test(scopeTitle(scope), { tags: ['long'] }, () => compareScope(scope))
})
