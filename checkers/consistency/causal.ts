/** Causal consistency of single reads and writes, checked by treating each as a one-step transaction. */
import { withDoubts } from '../doubts/index.js'
import { type History, HistoryError, type Operation, pairOperations, type Value } from '../history/index.js'
import { type Access, operationAsTransaction, type RecordedTransactions } from '../history/transactions.js'
import { explainWithTransactions, type IsolationEvidence, judgeLevel, observeItems } from '../isolation/index.js'
import { type HistoryChecker, judgingWholeHistories } from '../verdict.js'

const READS = ['read', 'get']
const WRITES = ['write', 'put']
const ONLY_KEY = 'value'

/**
 * Checks that one total order of writes agrees with session order and with each client's earlier reads. Operations are
 * `read` and `write` (or `get` and `put`; `read` and `append` for lists), with optional keys. Keys are initially nil.
 * Near-linear; see `isolation`.
 * @throws HistoryError for any other operation
 */
export function causal(): HistoryChecker<IsolationEvidence> {
  const plain = judgingWholeHistories<IsolationEvidence>({
    name: 'causal',
    // Avoids `checkHistory`, which would add predicate reads and the lattice to the page of every model that checks this.
    check: (history, limits = {}) => judgeLevel(observeItems(toTransactions(history)), 'causal', 'biswas-enea', limits),
    explain: explainWithTransactions,
  })
  return withDoubts(plain, { name: 'causal', usesClientOrder: true })
}

/** Converts each operation to a one-step transaction. Drops reads that returned no result. */
function toTransactions(history: History): RecordedTransactions {
  const operations = pairOperations(history)
  const isLog = operations.some(({ f }) => f === 'append')
  const relevant = operations.filter(({ f, status }) => !READS.includes(f) || status === 'ok')
  const transactions = relevant.map((operation, index) =>
    operationAsTransaction(operation, index, [accessOf(operation, isLog)]),
  )
  return {
    kind: 'transactions',
    format: 'events',
    transactions,
    type: isLog ? 'list-append' : 'register',
    initial: null,
    realTime: true,
    lines: relevant.map(({ invoked }) => invoked),
    defaults: { definition: 'biswas-enea' },
  }
}

function accessOf({ f, key, input, output, invoked }: Operation, isLog: boolean): Access {
  const at: Value = key ?? ONLY_KEY
  if (READS.includes(f)) return { type: 'read', key: at, value: output ?? null }
  const names = isLog ? ['append'] : WRITES
  if (names.includes(f)) return { type: isLog ? 'append' : 'write', key: at, value: input }
  const expected = `an operation of ${isLog ? 'lists' : 'registers'} (${[...READS, ...names].join(', ')})`
  throw new HistoryError({ position: invoked, expected, got: `'${f}'` })
}
