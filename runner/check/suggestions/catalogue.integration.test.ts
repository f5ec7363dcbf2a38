/** The faults that reports suggest for shipped models end in no error. Reports rely on this, and do not try them. */
import { expect, test } from 'vitest'
import { DEPTH_DEFAULT, Sampler } from '../../../explore/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { splitCases } from '../../../test/harness/long-cases.js'
import { tries } from '../../../test/harness/thorough.js'
import { allTargets } from '../../loading/targets.js'
import { suggestedFaults, withSuggestedFaults } from '../wording/unchecked.js'

/** A duplicate or a restart gives these a reply that they no longer wait for. */
const ALWAYS = [
  'dns-cache',
  'etcd-lock',
  'gray-failure',
  'micro-batches',
  'scheduler-lock',
  'spanner',
  'wallet-balance',
  'zookeeper-lock',
]

const targets = (await allTargets()).filter(({ caughtBy }) => caughtBy === null)
const names = [...new Set(targets.map(({ name }) => name))]

splitCases(
  names,
  (name, index) => ALWAYS.includes(name) || index % 8 === 0,
  (cases) => {
    test.each(cases)('%s', (name) => {
      const own = targets.find((target) => target.name === name)!
      const { protocol, suite } = own
      const configs = [
        ...Object.keys(protocol.definition.configs),
        ...(suite.exhaustive ?? []).map(({ config }) => config),
      ]
      for (const config of new Set(configs)) {
        const { budgets } = buildCluster(protocol, { config })
        const kinds = suggestedFaults([{ target: { ...own, config }, budgets, activity: { hasMessages: true } }])
        if (kinds.length === 0) continue
        const sampler = new Sampler(protocol, [], { config, faults: withSuggestedFaults({}, kinds) })
        const request = { seed: 1, start: 0, count: tries(40, 200), depth: DEPTH_DEFAULT, open: [], statesBelow: 0 }
        expect(() => sampler.batch(request), JSON.stringify(config)).not.toThrow()
      }
    })
  },
)
