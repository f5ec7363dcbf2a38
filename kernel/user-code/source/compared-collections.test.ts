import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findComparedCollections } from './compared-collections.js'
import { usedByModel, usedByProperty } from './used-code.js'

const VARIABLES = new Map([
  ['votes', 'set'],
  ['up', 'set'],
  ['held', 'function of sets'],
] as const)
const LIBRARY = 'export const same = (a, b) => a === b; export const allVoted = ({ votes, up }) => votes === up'

/** `declaration` is a call of `always`, `leadsTo` or `machine`. */
function problemsOf(declaration: string, top = ''): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'compared-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const site = { location: { file: join(folder, 'model.ts'), line: 2, column: 1 } }
  writeFileSync(site.location.file, `import { allVoted, same } from './library.js'; ${top}\n${declaration}`)
  writeFileSync(join(folder, 'library.ts'), LIBRARY)
  const code = declaration.startsWith('machine') ? usedByModel(site) : usedByProperty('p', site)
  return findComparedCollections(code, VARIABLES).map(({ problem }) => problem)
}

test.for<Parameters<typeof problemsOf>>([
  ["always('p', ({ votes, up }) => votes !== up)"],
  ["always('p', (state) => state.votes !== state.up)"],
  ["always('p', (state) => { const { votes: all } = state; return all !== state.held.get(1) })"],
  ["always('p', ({ votes, held }) => [1, 2].every((i) => held.get(i) !== votes))"],
  ["always('p', ({ votes, up }) => votes === up || votes.size < up.size)"],
  ["always('p', ({ votes, up }) => !same(votes, up))"],
  ["always('p', allVoted)"],
  ["always('p', (state) => !allVoted(state))"],
  ["always('p', (state) => !isFull(state))", 'function isFull(view) { return view.votes === view.up }'],
  ["always('p', not(allVoted))", 'const not = (holds) => (state) => !holds(state)'],
  ["always('p', differs(1))", 'const differs = (i) => ({ held, up }) => held.get(i) !== up'],
  ["everyStep('p', (_, after) => after.votes !== after.up)"],
  ['machine({ actions: () => ({ Close: ({ votes, up }) => votes === up && { isClosed: true } }) })'],
  ['machine({ actions: () => ({ Take: forSome(IDS, (i) => (s) => s.held.get(i) !== s.up && {}) }) })'],
  ['machine({ actions: () => ACTIONS })', 'const ACTIONS = { Close: (s) => allVoted(s) && {} }'],
  ['machine({ constraint: () => ({ votes, up }) => votes !== up })'],
  ["always('p', ({ held }) => held !== 5)"],
  ["always('p', ({ held, n }) => held !== null || n > 1)"],
  ["always('p', ({ held, n }) => !(held > n))"],
  ["always('p', (state) => !state.held || state.n > 1)"],
  ["always('p', ({ votes, n }) => (n > 1 && votes ? n < 3 : true))"],
  ["always('p', ({ held }) => !['a', 'b'].includes(held))"],
  ["always('p', ({ held }) => !isIdle(held))", "const isIdle = (label) => label === 'idle'"],
  ["always('p', ({ held }) => held === 'a' && held.get(1).size > 0)"],
  ["machine({ actions: () => ({ Close: ({ held }) => held === 'a' && {} }) })"],
  ['machine({ actions: () => ({ Take: forSome(IDS, (i) => (s) => s.held < i && {}) }) })'],
])('finds the comparison in %s', (row) => {
  expect(problemsOf(...row)).not.toEqual([])
})

test.for<Parameters<typeof problemsOf>>([
  ["always('p', ({ votes, tally }) => tally.votes === votes.size)"],
  ["always('p', (state) => state.tally.votes === state.votes.size)"],
  ["always('p', ({ tally: { votes }, n }) => votes === n)"],
  ["always('p', ({ tally, n }) => { const { votes } = tally; return votes === n })"],
  ["always('p', ({ ballots, n }) => ballots.every((ballot) => ballot.votes === n))"],
  ["always('p', ({ ballots, n }) => ballots.every(({ votes }) => votes === n) && ballots.get(1).votes === n)"],
  ["always('p', ({ ballots, n }) => { for (const { votes } of ballots) if (votes !== n) return false; return true })"],
  ["always('p', ({ tally }) => isWon(tally))", 'const QUORUM = 2; const isWon = ({ votes }) => votes === QUORUM'],
  ["always('p', ({ ballots }) => ballots.some(isWon))", 'const QUORUM = 2; const isWon = (b) => b.votes === QUORUM'],
  ["always('p', ({ config, n }) => config.votes === n)"],
  ["always('p', ({ held }) => held.get(1).size !== 5 && !held.get(2).has(1))"],
  ["always('p', ({ votes, held }) => votes && votes.has(1) && (held === null || held.get(1).size > 0))"],
  ["always('p', ({ votes, n }) => { const some = n > 1 ? votes : null; return some === null })"],
  ["always('p', ({ votes, n }) => { let some = votes; if (n > 1) some = null; return !some })"],
  ["always('p', ({ votes }) => isNone(votes) || isNone(null))", 'const isNone = (set) => set === null'],
  ["always('p', ({ ballots }) => ballots.every(({ votes }) => votes !== 0))"],
  ["always('p', ({ ballots }) => exists(ballots, (b) => b.held > 0))", 'const exists = (all, test) => all.some(test)'],
  ["always('p', ({ ballots }) => ballots.some(above(1)))", 'const above = (n) => ({ held }) => held > n'],
  ["always('p', ({ n }) => n > 0, { searchedIn: ({ held }) => held < 3 })"],
  [
    'machine({ actions: () => { const on = { vote: (m) => m.held > 0 }; return { A: ({ m }) => on[m.type](m) && {} } } })',
  ],
  ["always('p', ({ n, m }) => same(n, m))", "always('q', ({ votes, up }) => same(votes, up))"],
  ["always('p', ({ votes, up }) => votes === up || votes.equals(up))"],
  ["always('p', ({ votes, up }) => votes === up || (votes.size === up.size && [...votes].every((i) => up.has(i))))"],
  [
    "always('p', ({ votes, up }) => eq(votes, up))",
    'function eq(a, b) { if (a === b) return true; return a.equals(b) }',
  ],
  ["always('p', ({ votes }) => includes(votes, 1))", 'const includes = (set, i) => set.has(i)'],
  ["always('p', ({ votes, up }) => isSubSet([votes, up]))", 'const isSubSet = ([a, b]) => a.size <= b.size'],
  ["always('p', ({ votes }) => votes !== undefined && new Set(votes).size < 3)"],
  ["leadsTo('p', ({ n }, ballot) => ballot.votes === n, ({ n }) => n > 1)"],
  [
    "refines('p', spec, ({ n }) => ({ votes: n }))",
    'const spec = machine({ actions: () => ({ A: (s) => s.votes === s.up }) })',
  ],
  ['machine({ actions: ({ votes, n }) => ({ Close: () => votes === n && {} }) })'],
  ['machine({ actions: () => ({ Count: forSome(BALLOTS, (ballot) => ({ n }) => ballot.votes === n && {}) }) })'],
  [
    'machine({ actions: () => ({ Count: forSome(BALLOTS, count) }) })',
    'const count = ({ votes }) => ({ n }) => votes === n',
  ],
  ['machine({ actions: () => ({}) })', 'const unused = ({ votes, up }) => votes === up'],
])('accepts %s', (row) => {
  expect(problemsOf(...row)).toEqual([])
})
