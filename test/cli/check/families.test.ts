/** A short check of each main family, from the command line to a shrunk counterexample that replays. */
import { expect, test } from 'vitest'
import { folder, quickly } from '../run.js'

test.each(['raft', 'quorum-store', 'multi-leader', 'crdt-state', 'order-saga', 'two-phase-commit', 'idempotent-sink'])(
  '%s keeps its promises in a few runs',
  async (name) => {
    const { stdout } = await quickly(`check ${name} --runs 10 --states 0 --expected --no-database`)
    // So few runs may miss a known violation, so the exit code says little.
    expect(stdout).toMatch(/ passed\b.*Checked +10 runs/s)
    expect(stdout).not.toMatch(/VIOLATED|violates/)
  },
)

test('a planted bug is found, shrunk and replayed', async () => {
  const cwd = folder()
  const { code, stdout } = await quickly('check two-phase-commit/silence-is-consent --runs 50 --states 0', { cwd })
  const [, after, before] = /(\d+) steps \(shrunk from (\d+)\)/.exec(stdout)!.map(Number)
  expect([code, after! < before!]).toEqual([1, true])
  expect((await quickly(`replay ${/ replay (\S+)/.exec(stdout)![1]}`, { cwd })).stdout).toContain('✗ reproduced')
})
