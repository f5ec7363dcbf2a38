/** `faultline list <anomaly>`: the checks that show an anomaly, as text and as JSON. */
import { type AnomalyMatch, type KnownViolation, listedAnomalyNames } from '../../runner/loading/anomalies/index.js'
import { faultlineCommand, isVerbose } from '../../runner/platform/index.js'
import { listSection, paragraph, withCommand } from './list-summary.js'
import type { Style } from './style.js'

/** Keeps the answer on one screen. A listed anomaly never has more checks. */
const CHECKS_MAX = 6

export function anomalyText({ name, definition, checks, isOnlyRelated }: AnomalyMatch, style: Style): string {
  const shown = isVerbose() ? checks : checks.slice(0, CHECKS_MAX)
  const entry = ({ suite, cause, args }: KnownViolation): string[] =>
    withCommand(suite.protocol.name + (cause === undefined ? '' : `: ${cause}`), ['check', ...args], style)
  const others = listedAnomalyNames().filter((each) => each !== name)
  return [
    style.colors.bold(name),
    ...paragraph(definition, style, 2),
    ...listSection(isOnlyRelated ? 'related checks' : 'checks that show it', shown.flatMap(entry), style),
    ...(shown.length < checks.length
      ? paragraph(`For ${checks.length - shown.length} more, add --verbose.`, style)
      : []),
    ...listSection('other anomalies', paragraph(others.join(', '), style), style),
  ].join('\n')
}

export const anomalyJson = ({ name, definition, checks, isOnlyRelated }: AnomalyMatch): object => ({
  anomaly: name,
  definition,
  ...(isOnlyRelated && { onlyRelated: true }),
  checks: checks.map(({ suite, cause, args }) => ({
    protocol: suite.protocol.name,
    cause,
    arguments: args,
    command: faultlineCommand('check', ...args),
  })),
})
