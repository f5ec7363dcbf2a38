/** Selects the systems of the matrix. */

import { protocolUsuallyCalled } from '../../../../runner/loading/index.js'
import { UsageError, unknownName } from '../../../../runner/platform/index.js'
import { type MatrixSystem, matrixSystems } from '../../statements/matrix/index.js'

const namesOf = ({ name, aliases = [] }: MatrixSystem): string[] => [name, ...aliases]

/** Validates the input before any check runs. A name may be typed in any case, and with blanks for hyphens. */
export function systemsPlan(name: string | undefined): readonly MatrixSystem[] {
  if (name === undefined) return matrixSystems
  const normalised = (text: string): string =>
    text
      .trim()
      .toLowerCase()
      .replace(/[\s_]+/g, '-')
  const named = matrixSystems.find((system) =>
    [...namesOf(system), normalised(system.title)].includes(normalised(name)),
  )
  if (named !== undefined) return [named]
  const protocol = protocolUsuallyCalled(name)
  if (protocol === undefined)
    throw unknownName('system', name, matrixSystems.flatMap(namesOf), { listedBy: 'faultline systems' })
  const family = matrixSystems.find((system) =>
    namesOf(system).some((each) => protocolUsuallyCalled(each) === protocol),
  )
  if (family === undefined)
    throw new UsageError(`no system '${name}', but there is a model of it: faultline check ${protocol}`)
  return [family]
}
