/** Says why `init --from` cannot copy something that `list` knows, and what to do instead. */
import { protocolName } from '../../kernel/index.js'
import { actorSpecs, catalogue, machineSpecs } from '../../properties/index.js'
import { findAnomaly } from '../../runner/loading/anomalies/index.js'
import { systemCalled, unknownShippedProtocol } from '../../runner/loading/index.js'
import { faultlineCommand, UsageError } from '../../runner/platform/index.js'

/** `typed` is not the name of a protocol of the catalogue. */
export function uncopyableError(typed: string): UsageError {
  const name = typed.toLowerCase()
  const refusal = (reason: string, ...advice: string[]): UsageError =>
    new UsageError([`cannot copy ${typed}: ${reason}.`, ...advice].join('\n'))

  const specs = [...machineSpecs.map(({ machine }) => machine), ...actorSpecs.map(({ protocol }) => protocol)]
  if (specs.some((spec) => spec.name === name))
    return refusal(
      'it is a specification, and --from copies only the protocols that have a suite with planted bugs',
      `To check it as it is: ${faultlineCommand('exhaust', name)}`,
      "To build on it, import it from 'faultline/models/specs' in a project from faultline init.",
    )

  const bugs = catalogue.flatMap(({ variants }) => variants.map(({ protocol }) => protocol))
  const owners = bugs.filter((bug) => [protocolName(bug), bug.variant].includes(name)).map((bug) => bug.name)
  if (owners.length > 0)
    return refusal(
      'it is a planted bug, which is a change to a protocol',
      `Use ${owners.map((owner) => `--from ${owner}`).join(' or ')}: the copy includes its planted bugs.`,
    )

  const system = systemCalled(typed)
  if (system !== undefined)
    return refusal(
      `${system.title} is a real system, and --from copies one model`,
      `The closest is --from ${system.models[0]}. For how it differs: ${faultlineCommand('list', system.name)}`,
    )

  const anomaly = findAnomaly(typed, catalogue)
  if (anomaly !== undefined)
    return refusal(
      'it names what can go wrong, and --from copies one model',
      `Try --from ${anomaly.checks[0]!.suite.protocol.name}. For the models that show it: ${faultlineCommand('list', anomaly.name)}`,
    )

  const names = catalogue.map(({ protocol }) => protocol.name)
  return unknownShippedProtocol(typed, names, catalogue)
}
