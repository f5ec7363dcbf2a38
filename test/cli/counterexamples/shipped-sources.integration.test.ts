/** Counterexamples of every shipped model can name their code. */
import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/catalogue.js'
import { instrumentedModel } from '../../../runner/loading/instrumented-model.js'
import { oneIn, splitCases } from '../../harness/long-cases.js'

splitCases(catalogue, oneIn(8), (cases) => {
  test.each(cases.map((suite) => [suite.protocol.name, suite] as const))(
    'the source of %s and of its planted bugs is found and instrumented',
    async (key, suite) => {
      for (const protocol of [suite.protocol, ...suite.variants.map((bug) => bug.protocol)])
        expect(
          await instrumentedModel({ file: null, key, suite, protocol }, 'values'),
          `${protocol.variant}`,
        ).toBeDefined()
    },
  )
})
