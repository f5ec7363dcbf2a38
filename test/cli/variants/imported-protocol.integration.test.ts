/** A shipped protocol that a file imports is no changed model, whether or not anything else has loaded its suite. */
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

// It reuses the roles of `raft`, which would otherwise pass for its base.
const SOURCE = `import { always, suite } from 'faultline'
import { raftWithLeases } from 'faultline/models/raft'
const fewTerms = always('few terms', ({ nodes }) => nodes.server.every(({ currentTerm }) => currentTerm < 99))
export const own = suite(raftWithLeases, [fewTerms], { worlds: false })`

test('a shipped protocol with only a property of the user is not compared with a base', async () => {
  const flags = ['--config', 'bounded-skew', '--runs', '3', '--states', '50', '--json']
  const [target] = JSON.parse((await quickly(['check', fileWith(SOURCE, 'model.ts'), ...flags])).stdout).targets
  expect(target.verdict).toBe('valid')
  expect(target).not.toHaveProperty('changeEffect')
})
