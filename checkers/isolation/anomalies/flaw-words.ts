/** Wording for single-read anomalies (flaws). */
import { sameValue, showValue, type Value } from '../../history/index.js'
import { type AccessAt, type Flaw, type FlawName, finalWriteAfter } from '../observations/index.js'
import type { TransactionPhrases } from './phrases.js'

interface FlawWording {
  /** A definition that assumes no knowledge of isolation theory. */
  readonly meaning: string
  readonly describe: (context: FlawContext) => string
  /** The rule that it violates, for explanations that do not begin with the meaning. */
  readonly rule: string
}

interface FlawContext {
  readonly phrases: TransactionPhrases
  readonly read: AccessAt
  /** The clause that describes the read. Long lists are cut to the part around the fault. */
  readonly found: string
  /** The offending value. */
  readonly value: Value
  readonly shown: string
  /** The first step that the read contradicts, if the flaw has one. */
  readonly other: AccessAt
  readonly third: AccessAt
  /** All steps from the third on. For two differing reads: the transaction's own writes between them. */
  readonly rest: readonly AccessAt[]
}

export function explainFlaw(
  { name, value, accesses }: Flaw,
  phrases: TransactionPhrases,
  length: 'short' | 'full',
): string {
  const [read, other, third] = accesses
  const found = phrases.clause(read, [value])
  const { describe, rule } = words[name]
  const text = describe({
    phrases,
    read,
    found,
    value,
    shown: showValue(value),
    other: other!,
    third: third!,
    rest: accesses.slice(2),
  })
  return length === 'short' ? text : `${text} ${rule}`
}

export const meaningOfFlaw = (name: FlawName): string => words[name].meaning

export const isFlawName = (name: string): name is FlawName => Object.hasOwn(words, name)

/** A row that is deleted, or inserted again, is not said to be overwritten. */
function describeOverwrite(phrases: TransactionPhrases, write: AccessAt): string {
  if (phrases.isList) return 'appended more to the key'
  const last = finalWriteAfter(phrases.history, write)
  const isDeletion = (at: AccessAt): boolean => phrases.access(at).statement === 'delete'
  const involvesDeletion = last.access !== write.access && (isDeletion(write) || isDeletion(last))
  return involvesDeletion ? `then ${phrases.describeStep(last)}` : 'overwrote the key'
}

const words: Readonly<Record<FlawName, FlawWording>> = {
  'unwritten-read': {
    meaning: 'a transaction read a value that no transaction wrote',
    describe: ({ phrases, read, found, shown }) =>
      `${found}, but no transaction ${phrases.isList ? 'appended' : 'wrote'} ${shown} to ${phrases.key(read)}.`,
    rule: 'A read must return a written value.',
  },
  'predicate-mismatch': {
    meaning: 'a query returned a row that does not match its predicate',
    describe: ({ found }) => `${found}, which does not match.`,
    rule: 'A query must return only matching rows.',
  },
  'predicate-read-miss': {
    meaning: 'a query omitted a row that always matched its predicate',
    describe: ({ found }) =>
      `${found}, although the row matched from the start and no transaction deleted it or made it stop matching.`,
    rule: 'A query must return every matching row.',
  },
  'duplicate-rows': {
    meaning: 'a query returned one row more than once',
    describe: ({ phrases, found, value, other }) => {
      const again = phrases.value(other)
      return `${found}, and the same query returned that row again${sameValue(value, again) ? '' : `, as ${showValue(again)}`}.`
    },
    rule: 'A query sees one version of each row, and must return it at most once.',
  },
  internal: {
    meaning: 'a transaction contradicts itself: it missed its own write, or read one key twice and found two versions',
    describe: ({ phrases, read, other, rest }) => {
      if (rest.length > 0) {
        const writes = rest.map((write) => phrases.describeStep(write)).join(', ')
        return `${phrases.clause(other)}, ${writes} and then ${phrases.describeStep(read)}: the two reads differ by more than its own writes.`
      }
      const both = `${phrases.clause(other)} and then ${phrases.describeStep(read)}`
      return phrases.access(other).type === 'read' ? `${both}, without a write of its own in between.` : `${both}.`
    },
    rule: 'A transaction sees its own writes, and otherwise one version of each key.',
  },
  'duplicate-elements': {
    meaning: 'a list shows an element twice that was appended once',
    describe: ({ found, shown }) => `${found}, which shows ${shown} twice.`,
    rule: 'Each append must appear at most once.',
  },
  G1a: {
    meaning: 'a transaction read what an aborted transaction wrote',
    describe: ({ phrases, found, other }) => `${found}, but ${phrases.clause(other)} and aborted.`,
    rule: 'Aborted writes must never be visible.',
  },
  G1b: {
    meaning: 'a transaction read a value that its writer had overwritten or deleted before it committed',
    describe: ({ phrases, found, other }) =>
      `${found}, but ${phrases.clause(other)} and ${describeOverwrite(phrases, other)} before it committed.`,
    rule: 'Others never see the intermediate state of a transaction.',
  },
  'future-read': {
    meaning: 'a transaction read its own write before making it',
    describe: ({ phrases, found, other }) => `${found} before it ${phrases.describeStep(other)}.`,
    rule: 'Nothing is read before it is written.',
  },
  'incompatible-order': {
    meaning: 'two reads show the elements of a list in incompatible orders',
    describe: ({ phrases, found, other, value }) =>
      `${found}, but ${phrases.clause(other, [value])}: neither list is a prefix of the other.`,
    rule: 'All reads show the appends to a list in one order.',
  },
  'torn-append': {
    meaning: 'the appends of one transaction appear reordered, interleaved or incomplete',
    describe: ({ phrases, found, other, third }) =>
      `${found}, but ${phrases.clause(other)} and then ${phrases.describeStep(third)}: the list does not show them consecutively.`,
    rule: 'The appends of a transaction must appear consecutively, in order and without gaps.',
  },
  'dirty-update': {
    meaning: 'a committed append builds on an aborted append',
    describe: ({ phrases, found, other, third }) =>
      `${found}: ${phrases.clause(other)} and aborted, and yet ${phrases.clause(third)}, after it, and committed.`,
    rule: 'Committed state must never include aborted writes.',
  },
}
