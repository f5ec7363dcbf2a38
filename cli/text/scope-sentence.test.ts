import { expect, test } from 'vitest'
import { buildCluster } from '../../kernel/system/index.js'
import { twoPhaseCommit as protocol } from '../../models/two-phase-commit/model.js'
import type { Target } from '../../runner/loading/index.js'
import { scopeSentence } from './scope-sentence.js'

const scopeOf = (...configs: string[]) =>
  scopeSentence(
    configs.map((config) => ({
      target: { protocol, config } as unknown as Target,
      budgets: buildCluster(protocol, { config, faults: { loss: config === 'willing' ? 1 : 0 } }).budgets,
    })),
  )

test('says when the largest numbers come from different configurations', () => {
  expect(scopeOf('three-willing', 'willing')).toMatch(/3 participants.*1 lost message.*no configuration combines/)
  expect(scopeOf('one-unwilling', 'willing')).toMatch(/2 participants.*1 lost message(?!.*no configuration combines)/)
})
