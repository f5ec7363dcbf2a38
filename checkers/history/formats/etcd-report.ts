/**
 * Reports of etcd's robustness tests: one `client-N/operations.json` per client, with Porcupine operations on a shared
 * clock (`tests/robustness/report/client.go`). A write that ended in an error may take effect at any later time.
 */

import { showValue, type Value } from '../../../kernel/base/index.js'
import { Collector, type HistoryFormat, type ReaderOptions, type RecordedHistory } from '../recorded.js'
import type { Source } from '../source.js'
import { Times } from '../time.js'
import { EtcdDecoder } from './etcd-messages.js'
import { readJsonOperations } from './json-operations.js'
import { firstTimedOperation } from './json-shape.js'
import { TimedOperations } from './timed.js'
import { eachTimedRow, isJsonObject } from './timed-json.js'

/** Matches the path of a client's operations; group 1 is the client's folder. */
export const ETCD_CLIENT_FILE = /(?:^|[/\\])(client-\d+)[/\\]operations\.json(?:\.gz)?$/

export const etcdReport: HistoryFormat = {
  name: 'etcd',
  description: "reports of etcd's robustness tests: a folder of client-N/operations.json",
  recognise: (head) => {
    const input = firstTimedOperation(head)?.Input
    return (
      isJsonObject(input) &&
      'Type' in input &&
      ['Range', 'Txn', 'LeaseGrant', 'LeaseRevoke', 'Compact', 'Defragment'].some((body) => body in input)
    )
  },
  read: (source, options) => readEtcdReport([source], source, options),
}

/** @param report names the history as a whole */
export function readEtcdReport(sources: readonly Source[], report: Source, options: ReaderOptions): RecordedHistory {
  if (options.specification?.asRecorded) return readJsonOperations(sources, report, options)
  const { ties = 'concurrent' } = options
  const collector = new Collector(etcdReport.name, report)
  const operations = new TimedOperations(collector.table)
  const times = new Times()
  const calls: RevisionedCall[] = []
  const origins: string[] = []
  let unmodelled: string | undefined
  for (const source of sources) {
    const clients = new Set<Value>()
    eachTimedRow(source, times, (row) => {
      const { start, end, line } = row
      const { f, input, output, revision, mayWrite } = new EtcdDecoder(row, (what) => {
        unmodelled ??= `${what} (${source.file ?? 'history'}:${line}) is not modelled`
      }).decode()
      const process = row.cells.process ?? 0
      const isRead = f === 'range' || (f === 'txn' && !mayWrite)
      const type = output !== undefined ? 'ok' : isRead ? 'fail' : 'info'
      operations.add({ process, f, input, output: output ?? null, type, start, end, line })
      clients.add(process)
      calls.push({ start, end, revision, mayWrite })
    })
    origins.push(`${ETCD_CLIENT_FILE.exec(source.file ?? '')?.[1]} has ${showValue([...clients])}`)
  }
  unmodelled ??= findEarlierWrites(calls)
  const max = calls.reduce((highest, { revision }) => Math.max(highest, revision), 1)
  const writes = calls.filter(({ mayWrite }) => mayWrite).length
  if (max > 1 + writes) {
    const gap = `revision ${max} needs more writes than the ${writes} recorded`
    if (sources.length === 1) unmodelled ??= `${gap}; name the report's folder with all clients`
    else collector.note(`${gap}; check that the report has all clients`)
  }
  if (sources.length > 1)
    collector.note(`clients go by ClientId, and lines are those of their files: ${origins.join(', ')}`)
  operations.collect(collector, ties, true)
  return collector.finish(() => ({
    model: 'etcd',
    ...(unmodelled === undefined ? {} : { unmodelled }),
    ...(operations.hasSplitClients ? { splitClients: true } : {}),
  }))
}

interface RevisionedCall {
  readonly start: number
  readonly end: number
  /** That of the response, or 0 without one. */
  readonly revision: number
  readonly mayWrite: boolean
}

/**
 * An empty store has revision 1. Only writes that began before the lowest revision was first returned can have raised it:
 * any number without a response, and one that returned that revision itself.
 */
function findEarlierWrites(calls: readonly RevisionedCall[]): string | undefined {
  const answered = calls.filter(({ revision }) => revision > 0)
  if (answered.length === 0) return undefined
  const lowest = answered.reduce((a, b) => ((b.revision - a.revision || b.end - a.end) < 0 ? b : a))
  const before = calls.filter(({ start, mayWrite }) => mayWrite && start <= lowest.end)
  const unanswered = before.filter(({ revision }) => revision <= 0).length
  const own = before.some(({ revision }) => revision === lowest.revision) ? 1 : 0
  if (lowest.revision <= 1 + unanswered + own) return undefined
  return `the lowest revision is ${lowest.revision}: the store was not empty at the start, or clients are missing`
}
