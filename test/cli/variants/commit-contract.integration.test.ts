/** The contract of two-phase commit catches a contradicted commit without the help of any lemma. */
import { expect, test } from 'vitest'
import { model, quickly } from '../run.js'

const exhaustOf = (name: string) =>
  quickly(['exhaust', `${model('commit-outcomes.ts')}/${name}`, '--config', 'sole-participant', '--workers', '1'])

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
