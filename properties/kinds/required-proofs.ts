/** The suite option `proved`, which names the configurations in which only a proof counts as a pass. */
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { ModelError, unknownNameError } from '../../kernel/index.js'
import { describeValue } from '../../kernel/value/index.js'
import type { AnyProperty } from './property-types.js'
import type { Suite } from './suite-types.js'

/**
 * Throws `ModelError` for an option that would require less than it seems to. `promisedIn` returns the properties that
 * must hold in a configuration.
 */
export function checkRequiredProofs(
  { protocol, proved, exhaustive }: Suite,
  promisedIn: (config: string) => readonly AnyProperty[],
): void {
  if (proved === undefined) return
  const configs = Object.keys(protocol.definition.configs)
  const refuse = (problem: string) => new ModelError(protocol.name, `expected proved to ${problem}`)
  if (!Array.isArray(proved) || proved.length === 0 || proved.some((name) => typeof name !== 'string' || name === ''))
    throw refuse(`be a list of configurations, such as ['${configs[0]}'], got ${describeValue(proved)}`)
  for (const config of proved) {
    const search = exhaustive.find(({ name }) => name === config)
    if (search !== undefined && !configs.includes(config))
      throw refuse(`name configurations that check runs, got the exhaustive '${config}'; add that scope to configs`)
    if (!configs.includes(config)) throw unknownNameError(protocol.name, 'a config', config, configs, ' in proved')
    if (search?.without?.length)
      throw refuse(`cover every property of '${config}', but its exhaustive search has \`without\`; use \`only\``)
    if (promisedIn(config).every(isReachability))
      throw refuse(`name configurations with something to prove, got '${config}', in which no guarantee must hold`)
  }
}
