/** The lines that `record` prints before the report of `history`. */
import { plural } from '../../../checkers/tally/index.js'
import { count, withCommas } from '../../../traces/render/index.js'
import type { ClusterSummary, RecordingStart, RecordingSummary, RecordProgress } from '../../recording/index.js'

export function recordingStartText({ plan, file, location }: RecordingStart): string {
  const { workload, system, clients, seed, durationMs, operations, faults } = plan
  const limits = [
    ...(durationMs === undefined ? [] : [`${durationMs / 1000} s`]),
    ...(operations === undefined ? [] : [count(operations, 'operation')]),
  ]
  const facts = [plural(clients, 'client'), limits.join(' or '), `seed ${seed}`]
  if (faults.length > 0) facts.push(`faults: ${faults.join(', ')}`)
  return `recording ${workload} on ${system} to ${file} (${facts.join(', ')})\nusing ${location}, until the run ends`
}

export const recordingCountsText = ({ ok, failed, indeterminate }: RecordProgress): string =>
  `${withCommas(ok)} ok, ${withCommas(failed)} failed, ${withCommas(indeterminate)} indeterminate`

/** Example: ` (primary n1, standby n3)`. */
function faultTargetsText(name: string, cluster: ClusterSummary | undefined): string {
  const victims = (cluster?.injected ?? [])
    .filter(({ fault }) => fault === name)
    .map(({ role, node }) => `${role} ${node}`)
  return victims.length === 0 ? '' : ` (${[...new Set(victims)].join(', ')})`
}

export function recordingSummaryText(recording: RecordingSummary): string {
  const { file, stopped, ok, failed, indeterminate, seconds, faults, cluster } = recording
  if (file === undefined) return `nothing was recorded: ${stopped}\n`
  const injected = Object.entries(faults).map(([name, times]) => `${times} ${name}${faultTargetsText(name, cluster)}`)
  const total = `${count(ok + failed + indeterminate, 'operation')} in ${seconds.toFixed(1)} s`
  return `recorded ${total}: ${recordingCountsText(recording)}${injected.length === 0 ? '' : `; faults: ${injected.join(', ')}`}\n`
}
