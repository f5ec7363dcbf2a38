import { describe, expect, test } from 'vitest'
import { tries } from '../../../test/harness/thorough.js'
import { type History, type Value, valueKey } from '../../history/index.js'
import { linearizable } from '../linearizable.js'
import { holds } from '../testing/definition.js'
import { disagreement } from '../testing/disagreement.js'
import { eventsOfObject, Histories } from '../testing/histories.js'
import { referenceObjects } from '../testing/objects.js'
import { specificationFor } from '../testing/specification-for.js'
import { type Conflict, type NamedOperation, type NotLinearizableEvidence, operationsOfEdge } from './evidence.js'

const samples = tries(120, 2_000)

/** All operations that a conflict or its premises mention. */
function namedIn(conflict: Conflict): readonly NamedOperation[] {
  if (conflict.type === 'cycle')
    return [...conflict.edges.flatMap(operationsOfEdge), ...(conflict.effects ?? []).map(({ shownBy }) => shownBy)]
  if (conflict.type === 'missing') return [conflict.operation, conflict.put]
  if (conflict.type === 'taken-again') return [conflict.operation, ...conflict.puts, ...conflict.takes]
  return [conflict.operation, conflict.attempt, conflict.late].filter((each) => each !== undefined)
}

/** Restricts the history to these operations. */
function only(history: History, operations: readonly NamedOperation[]): History {
  const positions = new Set(operations.flatMap(({ invoked, completed }) => [invoked, completed]))
  return history.filter((_, at) => positions.has(at))
}

/** Operations that inserted a value or attempted to, with their outcomes. */
function putsOf(history: History, value: Value) {
  return history.flatMap(({ type, f, process, value: input = null }, at) => {
    const put = f === 'cas' ? (input as readonly Value[])[1]! : input
    if (type !== 'invoke' || !/^(write|put|cas|enqueue|push|insert|add|append)$/.test(f)) return []
    if (valueKey(put) !== valueKey(value)) return []
    const end = history.find((event, i) => i > at && event.process === process)
    // The operation was refused, or the value was already present.
    if (end?.type === 'ok' && end.value === false) return []
    return [{ invoked: at, hasFailed: end?.type === 'fail' }]
  })
}

/** Verifies a claim about a value's origin against the full history. */
function isTrue(conflict: Conflict, history: History): boolean {
  if (conflict.type !== 'never-written' && conflict.type !== 'never-put-in') return true
  const { operation, value, attempt, late } = conflict
  const puts = putsOf(history, value).filter(({ invoked }) => invoked !== operation.invoked)
  const isBefore = ({ invoked }: { readonly invoked: number }) => invoked < operation.completed!
  if (puts.some((put) => !put.hasFailed && isBefore(put))) return false
  if (attempt !== undefined) return puts.some((put) => put.hasFailed && put.invoked === attempt.invoked)
  return late === undefined ? puts.every((put) => put.hasFailed) && !puts.some(isBefore) : !isBefore(late)
}

describe.each(referenceObjects)('$name', (naive) => {
  test('the operations of a conflict are invalid by themselves, and the cited sources of values are correct', () => {
    const checker = linearizable(specificationFor(naive.name))
    const evidenceOf = (history: History) => {
      const { evidence } = checker.check(history)
      return evidence && 'core' in evidence ? (evidence as NotLinearizableEvidence) : undefined
    }
    const types = new Set<string>()
    for (let i = 0; i < samples; i += 1) {
      const shape = { operationsMax: 7, unique: i % 2 === 0, lostPercent: 5 }
      const history = new Histories(naive, shape, `conflict ${naive.name} ${i}`).next()
      const evidence = evidenceOf(history)
      if (evidence === undefined) continue
      const { positions, history: core } = evidence.core
      const inCore = evidenceOf(core)
      if (inCore === undefined) throw disagreement(core, 'bad', 'good')
      const whole = eventsOfObject(history, evidence.key)
      for (const [{ conflict }, part] of [
        [evidence, history],
        [inCore, core],
      ] as const) {
        if (conflict === undefined) continue
        types.add(conflict.type)
        const alone = only(part, namedIn(conflict))
        if (holds(alone, naive)) throw disagreement(alone, 'a contradiction', JSON.stringify(conflict))
      }
      // Map positions in the core to positions in the full history.
      const positionOf = (operation: NamedOperation) => ({
        ...operation,
        invoked: whole.indexOf(history[positions[operation.invoked]!]!),
        completed: whole.indexOf(history[positions[operation.completed!]!]!),
      })
      const { conflict } = inCore
      if (conflict === undefined || conflict.type === 'cycle') continue
      const moved = { ...conflict, operation: positionOf(conflict.operation) }
      if ('attempt' in moved && moved.attempt) Object.assign(moved, { attempt: positionOf(moved.attempt) })
      if ('late' in moved && moved.late) Object.assign(moved, { late: positionOf(moved.late) })
      if (!isTrue(moved, whole)) throw disagreement(whole, 'a true reason', JSON.stringify(conflict))
    }
    const expected = /mutex|semaphore|counter|multi/.test(naive.name)
      ? []
      : /register|kv/.test(naive.name)
        ? ['cycle', 'never-written']
        : ['never-put-in']
    expect([...types]).toEqual(expect.arrayContaining(expected))
  })
})
