/** Formats session-guarantee evidence as sentences. */
import { numberedEdges } from '../history/citations.js'
import { showValue } from '../history/index.js'
import { MentionFormatter, plural } from '../tally/index.js'
import type { Naming } from '../verdict.js'
import type { Deed, OrderStep, SessionConflict, SessionEvidence, SessionsBroken, Version } from './evidence.js'

export function explainSessions(evidence: SessionEvidence, naming: Naming = {}): readonly string[] {
  if (evidence.type === 'session-guarantee-kept') {
    const { sessions, reads, writes, guarantees } = evidence
    const counts = `${plural(sessions, 'session')}, ${plural(writes, 'write')} and ${plural(reads, 'read')}`
    const kept = `${counts}: some order of the writes of each key satisfies ${guarantees.join(', ')}.`
    if (evidence.unlessIssued === undefined) return [kept]
    return [
      kept,
      'However, no such order preserves the order in which each session issued its writes:',
      ...explainSessions(evidence.unlessIssued, naming),
    ]
  }
  const lines = conflictLines(evidence, new MentionFormatter(naming))
  if (evidence.choices === undefined) return lines
  const attempts = `${plural(evidence.choices, 'assignment', 'was')} tried`
  return [
    `Values were written several times; every assignment of reads to writes fails (${attempts}). For example:`,
    ...lines,
  ]
}

export function reasonOf(evidence: SessionsBroken): string {
  const { conflict } = evidence
  const format = new MentionFormatter()
  if (conflict.type !== 'circle') return conflictLines(evidence, format)[0]!.replace(/\.$/, '')
  const witnessed = conflict.steps.filter(({ deeds: accesses }) => accesses.length > 0)
  if (witnessed.length > 2) return `${writesOf(evidence)} have no order that agrees with the reads`
  const summary = witnessed.map(({ deeds: accesses }) => describeAccesses(accesses, format)).join('; ')
  return witnessed.length === conflict.steps.length ? summary : `${summary}, the initial value`
}

const writesOf = ({ key }: SessionsBroken) => (key === undefined ? 'the writes' : `the writes of ${showValue(key)}`)

function conflictLines(evidence: SessionsBroken, format: MentionFormatter): readonly string[] {
  const { conflict } = evidence
  switch (conflict.type) {
    case 'never-written': {
      const found = `${format.operation(conflict.read)} found ${showValue(conflict.value)}`
      return [
        conflict.attempt
          ? `${found}, but ${format.operation(conflict.attempt)} did not happen.`
          : `${found}, which was never written.`,
      ]
    }
    case 'element-twice':
      return [`${format.operation(conflict.read)} found ${showValue(conflict.value)} twice.`]
    case 'lists-disagree': {
      const [one, other] = conflict.reads.map((read) => format.operation(read))
      return [`${one} and ${other} contradict each other: neither list is a prefix of the other.`]
    }
    case 'overwritten':
      return [`${describeAccesses(conflict.deeds, format)}, which ${showValue(conflict.deeds[1]!.value)} had replaced.`]
    case 'circle':
      return cycleLines(evidence, conflict, format)
  }
}

function cycleLines(
  evidence: SessionsBroken,
  { steps }: Extract<SessionConflict, { type: 'circle' }>,
  format: MentionFormatter,
): readonly string[] {
  const initial = steps.find(({ rule }) => rule === 'first')
  const others = steps.filter((step) => step !== initial)
  if (initial && others.length === 1 && others[0]!.deeds.length > 0)
    return [`${describeAccesses(others[0]!.deeds, format)}, the initial value.`]
  const texts = steps.map(({ from }) => showValue(from.value))
  const name = ({ value, write }: Version) => {
    const text = showValue(value)
    const isUnique = texts.indexOf(text) === texts.lastIndexOf(text)
    return isUnique || !write ? text : `${text} of ${format.client(write)}${format.end(write)}`
  }
  return [
    `No order of ${writesOf(evidence)} satisfies all of these constraints:`,
    ...numberedEdges(steps.map((step) => `${sentence(step, name, format)}.`)),
  ]
}

function sentence(
  { rule, from, to, deeds: accesses }: OrderStep,
  name: (version: Version) => string,
  format: MentionFormatter,
): string {
  const [before, after] = [name(from), name(to)]
  switch (rule) {
    case 'first':
      return `${before} is the initial value, so it comes before ${after}`
    case 'program':
      return `a transaction of ${describeAccesses(accesses, format)}, so ${before} comes before ${after}`
    case 'real-time':
      return `${describeAccesses(accesses, format)}, which began only after the other had returned; so ${before} comes before ${after}`
    case 'listed':
      return `${describeAccesses(accesses, format)}, where ${before} comes before ${after}`
    case 'unlisted':
      return `${describeAccesses(accesses, format)}, the longest list, without ${after}, so ${after} comes after ${before}`
    default:
      return before === after
        ? describeAccesses(accesses, format)
        : `${describeAccesses(accesses, format)}, so ${before} comes before ${after}`
  }
}

/** Describes accesses in order: `client 1 wrote 1 to "x" (line 1), then 2 to "y" (line 2); client 2 read …`. */
function describeAccesses(accesses: readonly Deed[], format: MentionFormatter): string {
  const hasKeys = accesses.some(({ key }) => key !== undefined)
  let text = ''
  let last: Deed | undefined
  for (const access of accesses) {
    const isSame = last?.process === access.process
    const subject = isSame ? ', then ' : `${last ? '; ' : ''}${format.client(access)} `
    const verb = isSame && last!.did === access.did ? '' : `${access.did === 'found' ? 'read' : access.did} `
    const keyPhrase = hasKeys ? ` ${access.did === 'found' ? 'from' : 'to'} ${showValue(access.key ?? null)}` : ''
    text += `${subject}${verb}${showValue(access.value)}${keyPhrase}${format.end(access)}`
    last = access
  }
  return text
}
