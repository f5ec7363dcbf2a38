/** `check` and `exhaust --search auto` choose their search, and say what they have proved. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder, quickly } from '../run.js'

const QUICK = '--workers 1 --runs 1500'
const targetOf = async (command: string, options = {}) =>
  JSON.parse((await quickly(`${command} --json`, options)).stdout).targets[0]

test('a configuration that is too large for breadth-first search is searched symbolically', async () => {
  const command = `check orchestrated-saga --config trouble ${QUICK} --guided 1000`
  const one = await faultline([...command.split(' '), '--property', 'charged at most once', '--json'])
  const { proved, search, guided } = JSON.parse(one.stdout).targets[0]
  expect(proved).toBe(true)
  expect(search.settings).toMatchObject([{ requested: true, search: 'symbolic', complete: true }])
  expect(search.settings[0].states).toBeGreaterThan(30_000)
  expect(guided.end).toBe('skipped')
  // The search cannot judge a general step property, and leaves it to a breadth-first one.
  const { stdout } = await faultline(`${command} --verbose`)
  expect(stdout).toMatch(/charged at most once +always +proved\n/)
  expect(stdout).toMatch(/has not reached its pivot\s+step +proved\n/)
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/Checked 1,500 runs \(seed 1.*, all [\d,]+ reachable states/)
})

test('a restriction that is searched completely proves nothing', async () => {
  const command = 'check raft --config three-nodes --workers 1 --runs 100 --faults {"timeout":1} --states 300'
  const { proved, search } = await targetOf(command)
  expect(search.settings[0]).toMatchObject({
    requested: false,
    complete: true,
    holding: [],
    restriction: { operations: 0 },
  })
  expect(search.settings.at(-1)).toMatchObject({ requested: true, complete: false })
  expect(proved).toBe(false)
  const { stdout } = await quickly(command)
  expect(stdout).toMatch(/\d+ passed.*Checked +100 runs/s)
  expect(stdout).not.toMatch(/\d proved|Proved for this scope|reachable state/)
})

test('a vacuous pass is not a proof, although the search is complete', async () => {
  const cwd = folder()
  const model = `
    import { always, suite } from 'faultline'
    import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
    export const checks = suite(twoPhaseCommit, [always('reads nothing', () => true)])`
  writeFileSync(join(cwd, 'model.mjs'), model)
  const { proved, search } = await targetOf(`check model.mjs --config coordinator-lost ${QUICK}`, { cwd })
  expect([search.settings[0].complete, proved]).toEqual([true, false])
})

test('a restriction finds two leaders of one term among four servers, twelve steps deep', {
  tags: ['long'],
}, async () => {
  const cwd = folder()
  const model = `
    import { suite, vocabularyOf } from 'faultline'
    import { raft } from 'faultline/models/raft'
    import { propertiesOf } from 'faultline/properties'
    const { variant, next, mapTransitions } = vocabularyOf(raft)
    const staleVotes = variant(raft, 'stale-votes', ({ server }) => {
      const election = (before, context) =>
        mapTransitions(server.timeout.election(before, context), ({ state, effects }) =>
          next(state.update('votes', (votes) => votes.union(before.votes)), ...effects))
      return { server: { timeout: { election } } }
    })
    export const checks = suite(staleVotes, propertiesOf(raft, 'election safety'))`
  writeFileSync(join(cwd, 'model.mjs'), model)
  const command = 'check model.mjs --config four-nodes --workers 1 --runs 5000 --depth 1 --guided 0'
  const { counterexample, search, proved } = await targetOf(command, { cwd })
  expect([counterexample.length, search.settings[0].requested, proved]).toEqual([12, false, false])
})

test('`exhaust --search auto` uses symbolic search only where breadth-first search does not finish soon', async () => {
  const exhaust = async (target: string, ...flags: string[]) =>
    JSON.parse((await faultline([...`exhaust ${target} --search auto --workers 1 --json`.split(' '), ...flags])).stdout)
  expect(await exhaust('idempotent-sink')).toMatchObject({ search: 'breadth-first', proved: true })
  const large = 'two-phase-commit --config three-willing'
  // Symbolic search cannot judge the refinement.
  expect(await exhaust(large)).toMatchObject({ search: 'breadth-first', proved: true, distinct: 1_246_822 })
  expect(await exhaust(large, '--property', 'no participant commits while another aborts')).toMatchObject({
    search: 'symbolic',
    proved: true,
    distinct: 1_246_822,
  })
  expect(await exhaust(`${large} --depth 3`)).toMatchObject({ search: 'breadth-first', proved: false })
})

test('default options prove a step property that the first search leaves out', { tags: ['long'] }, async () => {
  expect((await targetOf('check two-phase-commit --config three-willing')).proved).toBe(true)
})
