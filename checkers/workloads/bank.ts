/**
 * `bank`: transfers preserve the total balance. Each successful `read` returns all balances, and reports the first
 * finding that applies:
 *
 * - `unexpected-account`: an unknown account is present;
 * - `nil-balance`;
 * - `missing-account`: a known account is absent, and the total is too low. A store may omit an empty account;
 * - `wrong-total`;
 * - `negative-balance`, unless allowed.
 *
 * These hold even if whole transfers are lost, so a read that is marked as final must also follow from the first read and
 * the transfers. It reports `wrong-final-balance` for an account that is out of range, and `impossible-final-balances`
 * if no subset of the transfers with unknown outcomes fits all accounts.
 *
 * Source: `jepsen.tests.bank`. Differences: a missing account is a separate finding, and the total defaults to that of
 * the first read without nil balances. The accounts default to those of that read and of the transfers.
 */
import { type History, HistoryError, type Operation, showValue, type Value } from '../history/index.js'
import {
  type Example,
  type FindingPhrase,
  type FindingPhrases,
  Findings,
  isMarkedFinal,
  lastAcknowledgement,
  mentionsOf,
  type ObjectResult,
  plural,
  tallyChecker,
  type UnreadReplicaFinder,
  unreadReplicaFinder,
} from '../tally/index.js'
import { someSubsetExplains, type Transfer } from './bank-uncertain.js'

export interface BankOptions {
  readonly accounts?: readonly (string | number)[]
  readonly total?: number
  /** Whether to allow negative balances. Default: `false`. */
  readonly negativeBalances?: boolean
  /**
   * By default, each read that is marked as final must follow from the first read and the transfers, whose values are
   * `{ from, to, amount }`. `true` also requires such a read after the last transfer. `false` ignores the marks.
   */
  readonly finalBalances?: boolean
}

const phrase = (what: string, of: (example: Example) => string): FindingPhrase => ({
  reason: ({ count, examples }) => `${plural(count, 'read', 'was')} ${what}, first one with ${of(examples[0]!)}`,
  sentence: (example, format) => `${format.operation(example.operations[0]!)} found ${of(example)}`,
})

const totalText = ({ detail }: Example): string => `a total of ${detail!.total} instead of ${detail!.expected}`

/** The read that gave the expected total may be the wrong one, so the sentence names it. */
const totalPhrase = (what: string, of: (example: Example) => string): FindingPhrase => ({
  reason: phrase(what, of).reason,
  sentence: (example, format) => {
    const [read, first] = example.operations
    const source = first === undefined ? '' : `, the total of the first read${format.end(first)}`
    return `${format.operation(read!)} found ${of(example)}${source}`
  },
})

const phrases: FindingPhrases = {
  'wrong-total': totalPhrase('of a wrong total', totalText),
  'negative-balance': phrase(
    'wrong',
    ({ value, detail }) => `a balance of ${detail!.balance} in account ${showValue(value!)}`,
  ),
  'nil-balance': phrase('wrong', ({ value }) => `no balance in account ${showValue(value!)}`),
  'missing-account': totalPhrase(
    'incomplete',
    (example) => `no entry for account ${showValue(example.value!)}, and ${totalText(example)}`,
  ),
  'unexpected-account': phrase('wrong', ({ value }) => `a balance for unknown account ${showValue(value!)}`),
  'wrong-final-balance': {
    reason: ({ count }) => `the transfers do not explain the final balance of ${plural(count, 'account')}`,
    sentence: ({ operations, value, detail }, format) => {
      const { balance, least, most } = detail!
      const expected = least === most ? least : `between ${least} and ${most}`
      return `${format.operation(operations[0]!)} found ${balance} in account ${value}, but the transfers leave ${expected}`
    },
  },
  'impossible-final-balances': {
    reason: () => 'the transfers do not explain the final balances',
    sentence: ({ operations, detail }, format) =>
      `${format.operation(operations[0]!)} follows from no subset of the ${plural(detail!.uncertain as number, 'transfer')} with an unknown outcome`,
  },
}

/** O(operations × accounts), and a bounded search for each final read. */
export const bank = (options: BankOptions = {}) =>
  tallyChecker({
    name: 'bank',
    isKeyed: true,
    phrases,
    prepare: (_, history) => {
      const findUnreadReplica = unreadReplicaFinder(history)
      return (operations) => judge(operations, history, options, findUnreadReplica)
    },
  })

type Balances = Readonly<Record<string, Value>>

function judge(
  operations: readonly Operation[],
  history: History,
  options: BankOptions,
  findUnreadReplica: UnreadReplicaFinder,
): ObjectResult {
  const findings = new Findings()
  const reads = operations.filter(({ f, status }) => f === 'read' && status === 'ok')
  const transfers = operations.filter(({ f }) => f === 'transfer')
  const first = reads.find((read) => !Object.values(balancesOf(read)).includes(null))
  const firstBalances = first === undefined ? {} : balancesOf(first)
  const known = options.accounts ?? [...Object.keys(firstBalances), ...transfers.flatMap(accountsOf)]
  const accounts = new Set(known.map(String))
  const expected = options.total ?? totalOf(firstBalances)
  const source = options.total === undefined ? first : undefined
  const rules = { ...options, accounts, expected }
  for (const read of reads) {
    const violation = firstViolation(balancesOf(read), rules)
    if (violation === undefined) continue
    const { what, example } = violation
    const isAboutTotal = what === 'wrong-total' || what === 'missing-account'
    findings.add(what, () => ({ ...example, operations: mentionsOf(read, isAboutTotal ? source : undefined) }))
  }
  const counts = { transfers: transfers.length, reads: reads.length, accounts: accounts.size, total: expected }
  const vacuous = findVacuity(reads, transfers, options)
  const hasTransferred = transfers.some(({ status }) => status === 'ok')
  const result = { counts, findings, ...(vacuous && { vacuous, unchecked: hasTransferred ? vacuous : undefined }) }
  if (!findings.isEmpty) return { ...result, note: source && findOutvotedTotal(reads, expected) }
  const asked = operations.filter((each) => each.f === 'read' && isMarkedFinal(each, history))
  const finals = options.finalBalances === false ? [] : asked.filter(({ status }) => status === 'ok')
  const note = options.finalBalances ? undefined : source && TOTAL_NOTE
  if (finals.length === 0 && !options.finalBalances) return { ...result, note }
  if (asked.length === 0)
    return { ...result, unknown: 'no read is marked as final, so the final balances were not checked' }
  if (finals.length === 0) return { ...result, unknown: 'the system did not answer a final read' }
  const initial = reads.reduce((earliest, read) => (read.completed! < earliest.completed! ? read : earliest))
  const judged = finals.map((final) => judgeFinalBalances(accounts, initial, transfers, final, findings))
  const uncertain = judged.reduce((most, each) => Math.max(most, each.uncertain), 0)
  const lastFinalAt = finals.reduce((last, { invoked }) => Math.max(last, invoked), 0)
  const isHidden = ({ status, invoked, completed }: Operation): boolean =>
    status === 'ok' && invoked < initial.completed! && completed! < lastFinalAt
  const unknown = transfers.some(isHidden)
    ? INITIAL_UNKNOWN
    : judged.some(({ isUndecided }) => isUndecided)
      ? `each final balance is within its range, but ${uncertain} transfers with unknown outcomes are too many to tell whether they explain all balances together`
      : undefined
  const acknowledgedAt = lastAcknowledgement(transfers)
  const covering = finals.filter(({ invoked }) => invoked > acknowledgedAt)
  const unread = options.finalBalances ? findUnreadReplica(asked, covering) : undefined
  return {
    ...result,
    note: findings.isEmpty ? note : undefined,
    unchecked: hasTransferred ? (vacuous ?? unread) : undefined,
    ...(unknown && findings.isEmpty && { unknown }),
    ...(uncertain > 0 && { counts: { ...counts, uncertain } }),
  }
}

const INITIAL_UNKNOWN =
  'no read precedes the transfers, so the initial balances are unknown, and a final read may lack a transfer; ' +
  'record a read first, or set the option "finalBalances" to false to check only the total'

const TOTAL_NOTE = 'the expected total is that of the first read; the option "total" sets another'

/** Returns a note if another total was read at least as often as that of the first read, which may then be the wrong one. */
function findOutvotedTotal(reads: readonly Operation[], expected: number): string | undefined {
  const votes = new Map<number, number>()
  for (const total of reads.map((read) => totalOf(balancesOf(read)))) votes.set(total, (votes.get(total) ?? 0) + 1)
  const [rival] = [...votes].filter(([total]) => total !== expected).sort(([, a], [, b]) => b - a)
  if (rival === undefined || rival[1] < votes.get(expected)!) return undefined
  return `the expected total is that of the first read, which may itself be wrong; if the total is ${rival[0]}, set the option "total" to that`
}

function findVacuity(
  reads: readonly Operation[],
  transfers: readonly Operation[],
  { total }: BankOptions,
): string | undefined {
  if (reads.length === 0) return 'no completed read'
  if (total === undefined && reads.length === 1)
    return 'the only read also gave the expected total; set the option "total"'
  if (total === undefined && reads.every((read) => Object.keys(balancesOf(read)).length === 0))
    return 'no read found an account'
  const transfer = transfers.find(({ status }) => status === 'ok')
  const isUnread = transfer !== undefined && reads.every(({ completed }) => completed! < transfer.invoked)
  return isUnread ? 'every read ended before the first acknowledged transfer began' : undefined
}

function accountsOf({ input }: Operation): readonly Value[] {
  const { from, to } = Object(input) as Balances
  return [from, to].filter((account) => account !== undefined)
}

/**
 * Compares a final read with an earlier one. A transfer certainly lies between them only if it began after `initial` and
 * was acknowledged before `read`. `uncertain` is the number of the others that may count.
 */
function judgeFinalBalances(
  accounts: ReadonlySet<string>,
  initial: Operation,
  transfers: readonly Operation[],
  read: Operation,
  findings: Findings,
): { readonly uncertain: number; readonly isUndecided: boolean } {
  const initialBalances = balancesOf(initial)
  const certain = new Map([...accounts].map((account) => [account, Number(initialBalances[account] ?? 0)]))
  const uncertain: Transfer[] = []
  // The earlier read may show a transfer that the final one need not show.
  const reversals: Transfer[] = []
  for (const operation of transfers) {
    const { status, invoked, completed } = operation
    if (status === 'fail' || invoked > read.completed!) continue
    const transfer = transferOf(operation, accounts)
    const { from, to, amount } = transfer
    const isRequired = status === 'ok' && completed! < read.invoked
    const mayBeInitial = invoked < initial.completed!
    if (isRequired && !mayBeInitial) {
      certain.set(from, certain.get(from)! - amount)
      certain.set(to, certain.get(to)! + amount)
    } else uncertain.push(transfer)
    if (mayBeInitial && !isRequired) reversals.push({ from: to, to: from, amount })
  }
  const possible = [...uncertain, ...reversals]
  const balances = balancesOf(read) as Readonly<Record<string, number>>
  const operations = mentionsOf(read)
  for (const [account, known] of certain) {
    const sumAt = (end: 'from' | 'to') =>
      possible.reduce((sum, each) => sum + (each[end] === account ? each.amount : 0), 0)
    const detail = { balance: balances[account] ?? 0, least: known - sumAt('from'), most: known + sumAt('to') }
    if (detail.balance < detail.least || detail.balance > detail.most)
      findings.addOnce('wrong-final-balance', account, () => ({ value: account, detail, operations }))
  }
  const change = new Map([...certain].map(([account, known]) => [account, (balances[account] ?? 0) - known]))
  const isExplained = findings.count('wrong-final-balance') > 0 || someSubsetExplains(possible, change)
  if (isExplained === false)
    findings.add('impossible-final-balances', () => ({ detail: { uncertain: uncertain.length }, operations }))
  return { uncertain: uncertain.length, isUndecided: isExplained === undefined }
}

/** @throws HistoryError for a malformed transfer */
function transferOf({ input, invoked }: Operation, accounts: ReadonlySet<string>): Transfer {
  const { from, to, amount } = Object(input) as Balances
  if ([from, to].every((account) => accounts.has(String(account))) && typeof amount === 'number' && amount >= 0)
    return { from: String(from), to: String(to), amount }
  const expected = '{ from, to, amount } with known accounts and an amount of at least 0'
  const hint = 'final reads are checked against the transfers, unless the option "finalBalances" is false'
  throw new HistoryError({ position: invoked, expected, got: showValue(input ?? null), hint })
}

/** @throws HistoryError unless the result maps accounts to integers or nil */
function balancesOf({ output, completed }: Operation): Balances {
  const position = completed!
  if (typeof output !== 'object' || output === null || Array.isArray(output))
    throw new HistoryError({ position, expected: 'the balances by account', got: showValue(output ?? null) })
  const balances = output as Balances
  for (const [account, balance] of Object.entries(balances)) {
    if (balance === null || Number.isSafeInteger(balance)) continue
    const expected = `a whole number as the balance of account ${account}, or nil`
    throw new HistoryError({ position, expected, got: showValue(balance), hint: 'count in the smallest unit' })
  }
  return balances
}

function totalOf(balances: Balances): number {
  return Object.values(balances).reduce<number>((total, balance) => total + ((balance as number | null) ?? 0), 0)
}

interface Rules {
  readonly accounts: ReadonlySet<string>
  readonly expected: number
  readonly negativeBalances?: boolean
}

function firstViolation(
  balances: Balances,
  { accounts, expected, negativeBalances = false }: Rules,
): { readonly what: string; readonly example: Omit<Example, 'operations'> } | undefined {
  const names = Object.keys(balances)
  const unexpected = names.find((account) => !accounts.has(account))
  if (unexpected !== undefined) return { what: 'unexpected-account', example: { value: unexpected } }
  const nil = names.find((account) => balances[account] === null)
  if (nil !== undefined) return { what: 'nil-balance', example: { value: nil } }
  const detail = { total: totalOf(balances), expected }
  if (detail.total < expected && names.length < accounts.size) {
    const missing = [...accounts].find((account) => !Object.hasOwn(balances, account))!
    return { what: 'missing-account', example: { value: missing, detail } }
  }
  if (detail.total !== expected) return { what: 'wrong-total', example: { detail } }
  const negative = negativeBalances ? undefined : names.find((account) => (balances[account] as number) < 0)
  if (negative === undefined) return undefined
  return { what: 'negative-balance', example: { value: negative, detail: { balance: balances[negative]! } } }
}
