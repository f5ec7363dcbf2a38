/** The contract of two-phase commit must catch these bugs by itself, because a variant's author can waive every lemma. */
import { expect, test } from 'vitest'
import { model, quickly } from '../run.js'

const exhaustOf = (name: string, config = 'sole-participant', ...flags: string[]) =>
  quickly(['exhaust', `${model('commit-outcomes.ts')}/${name}`, '--config', config, '--workers', '1', ...flags])

test.each([
  ['failsAll', 'Every request failed'],
  ['presumesAbort', 'answered with commit, and another with abort'],
  ['erasesVote', 'participant.decision changed from commit to ∅'],
])('%s violates it', async (name, explanation) => {
  const { code, stdout } = await exhaustOf(name)
  expect(stdout).toContain(explanation)
  expect(code).toBe(1)
})

test.each(['refusesSecond', 'repeatsDecision', 'keepsVote'])('%s keeps it', async (name) => {
  const { code, stdout } = await exhaustOf(name)
  expect(stdout).toContain('Proved for this scope')
  expect(code).toBe(0)
})

// With a sole participant there are two clients, and the second request repairs the loss of a message.
test('a coordinator that waits for a lost vote forever violates it', async () => {
  const { code, stdout } = await exhaustOf('neverTimesOut', 'willing', '--quiet')
  expect(stdout).toMatch(/✗ every client gets a response +finally/)
  expect(code).toBe(1)
})
