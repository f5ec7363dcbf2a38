/** Checks make no direct runs of shipped code, so they are made here. A copy or a variant of it gets the same runs. */
import { expect, test } from 'vitest'
import { compareDirectRuns } from '../../explore/direct/index.js'
import { catalogue } from '../../properties/catalogue.js'
import { suiteOf } from '../../properties/internal.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { machineSpecs } from '../../properties/suites/specs/index.js'
import { PHASE_BUDGETS } from '../../runner/check/budgets.js'
import { isThorough } from '../harness/thorough.js'

const STEPS = PHASE_BUDGETS.direct[isThorough ? 'default' : 'quick']

test.for([...catalogue, ...machineSpecs.map(suiteOf)].map((suite) => [suite.protocol.name, suite] as const))(
  '%s runs directly as it is searched',
  ([, suite]) => {
    const configs = Object.keys(suite.protocol.definition.configs)
    for (const config of isThorough ? configs : new Set([configs[0]!, configs.at(-1)!])) {
      const properties = propertiesFor(suite, config)
      const report = compareDirectRuns(suite.protocol, properties, { config }, STEPS, properties)
      expect(report, config).toEqual({ doubts: [], divergent: [], warnings: [] })
    }
  },
)
