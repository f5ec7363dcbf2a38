/** The error for a name that the catalogue lacks, with the protocols that the user may have meant. */
import { findTypo } from '../../kernel/base/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { UsageError, unknownName } from '../platform/errors.js'
import { faultlineCommand } from '../platform/shell-command.js'
import { findAnomaly, findMisspeltAnomaly, findRelatedViolations, type KnownViolation } from './anomalies/index.js'
import { type CitedSystem, systemCalled } from './cited-systems.js'
import { protocolUsuallyCalled } from './usual-names.js'

const CHECKS_MAX = 4

/**
 * Suggests, in this order: the models that cite a system of this name; the checks that show an anomaly of this name; the name
 * that is misspelt; a family whose name is one of the words, as in `saga-pattern`; related checks; and the nearest of the
 * `known` names.
 */
export function unknownShippedProtocol(name: string, known: readonly string[], suites: readonly Suite[]): UsageError {
  const system = systemCalled(name)
  if (system !== undefined) return unknownSystemModel(name, system)
  const anomaly = findAnomaly(name, suites)
  if (anomaly !== undefined)
    return errorWithChecks(
      `no protocol '${name}': it names what can go wrong. These checks show it:`,
      anomaly.checks,
      faultlineCommand('list', anomaly.name),
    )
  const nearest = unknownName('protocol', name, known, { listedBy: 'faultline list' })
  if (findTypo(name, known) !== undefined) return nearest
  const misspelt = findMisspeltAnomaly(name)
  if (misspelt !== undefined)
    return new UsageError(`no protocol or anomaly '${name}': did you mean ${faultlineCommand('list', misspelt)}?`)
  const family = name
    .split(/[\s_-]/)
    .map(protocolUsuallyCalled)
    .find(Boolean)
  if (family !== undefined)
    return new UsageError(`no protocol '${name}': did you mean ${family}? (faultline list shows all)`)
  const related = findRelatedViolations(name, suites)
  if (related === undefined) return nearest
  return errorWithChecks(`no protocol '${name}'. ${related.definition}`, related.checks, faultlineCommand('list', name))
}

export const unknownSystemModel = (word: string, { name, title, models }: CitedSystem): UsageError =>
  new UsageError(
    `no protocol '${word}': did you mean ${models[0]}, which cites ${title}? Its design may differ.\n` +
      `For what can go wrong, and in which configuration: ${faultlineCommand('list', name)}`,
  )

function errorWithChecks(lead: string, checks: readonly KnownViolation[], listedBy: string): UsageError {
  const omitted = checks.length - CHECKS_MAX
  return new UsageError(
    [
      lead,
      ...checks.slice(0, CHECKS_MAX).map(({ args }) => `  ${faultlineCommand('check', ...args)}`),
      ...(omitted > 0 ? [`  and ${omitted} more (see ${listedBy})`] : []),
    ].join('\n'),
  )
}
