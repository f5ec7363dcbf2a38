/** Decides whether an access to a missing field is a certain mistake, a likely one, or an idiom. */
import { findTypo, suggestName } from '../base/nearest.js'
import { makeWarning } from '../user-code/diagnostics.js'
import { type Callee, captureStack, findUserCaller, locationSuffix } from '../user-code/location.js'
import { type GuardScope, guardState, inspectUnguarded } from '../user-code/scope.js'
import { isRoutineName, NODES, type Shape, VIEW } from '../user-code/shapes.js'
import { findCall, findKeyInCall, findKeyInFile, readSourceText } from '../user-code/source/file.js'
import { describeAccess } from '../user-code/source/member-access.js'
import { calleeNameOf, stringOf } from '../user-code/source/tree.js'
import { defineInspection } from './inspection.js'

const describeMissing = (field: string, known: readonly string[]): string =>
  `the field '${field}', which does not exist; ${suggestName(field, known)}`

/**
 * Handles a read. Code that works on several Record classes may probe for a field, so the read is refused only if no other
 * class can have it. `frames` is 1 for a property access, which Immutable also makes for its own purposes.
 */
export function reportUnknownRead(field: string, known: readonly string[], hook: Callee, frames?: number): void {
  inspectUnguarded((scope) => {
    const { slips, diagnostics, place } = scope
    if (slips === undefined) refuseRemovedField(scope, field, known)
    if (slips === undefined && !diagnostics.shouldInspect(`${place} reads ${field}`)) return
    const location = slips
      ? slips.sites[frames === 1 ? 'findReader' : 'findCaller'](hook)
      : findUserCaller(captureStack(hook, frames))
    if (location === undefined) return refuseRemovedField(scope, field, known)
    const read = `${field} of ${known} at ${Object.values(location)}`
    if (scope.acceptedReads.has(read)) return
    if (frames !== 1 && /^(hasIn|merge\w*)$/.test(calleeNameOf(findCall(location)))) return
    const problem = `uses ${describeMissing(field, known)}`
    const { isLiteral, isProbe, hasFallback } = describeAccess(location, field)
    const source = scope.indexSource(location.file)
    const mayExist = source.isPartial || source.recordKeys.has(field) || slips?.builtInFields.has(field) === true
    // A scoped package may be the user's own, and export Record classes.
    const mayBeImported = mayExist || source.packages.some((name) => name.startsWith('@'))
    const isDeclared = !readSourceText(location.file) || findKeyInFile(location.file, field) !== undefined
    const mayBeProbe = findTypo(field, known) ? hasFallback && mayBeImported : hasFallback || mayBeImported
    const isSlip = slips !== undefined && (!mayExist || slips.isInCopy) && isLiteral && !isProbe && !hasFallback
    if (isSlip || (!isDeclared && !mayBeProbe)) {
      // An exception violates only the lemma, whereas a refusal would end the check of the contract.
      if (scope.isLemma && slips?.isInCopy) throw new TypeError(`it ${problem}${locationSuffix(location)}`)
      scope.refuse(`it ${problem}`, location)
    }
    if (!isDeclared || !hasFallback) diagnostics.warn(makeWarning('unknown-field', `${place} ${problem}`, location))
    scope.acceptedReads.add(read)
  })
}

/** Shipped code has no source by which a probe could be told from a slip, but it relies on every field of its own model. */
function refuseRemovedField(scope: GuardScope, field: string, known: readonly string[]): void {
  if (!scope.removedFields?.().get(known.join())?.includes(field)) return
  const problem = `it reads the field '${field}', which the changed state no longer has`
  // An exception violates only the lemma, whereas a refusal would end the check of the contract.
  if (scope.isLemma) throw new TypeError(problem)
  scope.refuse(problem, undefined)
}

/** Handles a write, which Immutable ignores. `merge` and constructors may be given an object with surplus keys, such as a message. */
export function reportUnknownWrite(field: string, known: readonly string[], hook: Callee, isBulk: boolean): void {
  inspectUnguarded((scope) => {
    if (isBulk && !scope.diagnostics.shouldInspect(`${scope.place} writes ${field}`)) return
    const location = findUserCaller(captureStack(hook, 48))
    const problem = `writes ${describeMissing(field, known)}`
    const call = location && findCall(location)
    const method = calleeNameOf(call)
    // A computed key may come from a loop that copies an object field by field.
    const isComputed = method === 'set' && stringOf(call!.arguments![0]) === undefined
    if (!isComputed && (!isBulk || /^(set|update)(In)?$/.test(method))) scope.refuse(`it ${problem}`, location)
    if (location === undefined) return
    const isTypo = findTypo(field, known) !== undefined
    const key = findKeyInCall(location, field)
    if (key !== undefined && isTypo) scope.refuse(`it ${problem}`, key)
    if (key !== undefined || isTypo || isComputed)
      scope.diagnostics.warn(makeWarning('unknown-field', `${scope.place} ${problem}`, key ?? location))
  })
}

/** Refuses the use of a collection as an array or a plain object, unless the code has a fallback. */
export function reportCollectionMisuse(problem: string, hook: Callee): void {
  inspectUnguarded((scope) => {
    const { slips, diagnostics, place } = scope
    if (slips === undefined && !diagnostics.shouldInspect(`${place} ${problem}`)) return
    const location = slips ? slips.sites.findReader(hook) : findUserCaller(captureStack(hook, 1))
    if (location !== undefined && !describeAccess(location, 'length').isProbe) scope.refuse(problem, location)
  })
}

/**
 * Creates a prototype that reports reads of missing properties. Existing properties are found earlier in the chain and cost
 * nothing. `expected` lists names that are probed or assigned often, and so must not reach the proxy.
 * `reportTest` does the same for the operator `in`.
 */
export function createTrapPrototype(
  report: (receiver: never, name: string, hook: Callee) => void,
  expected: readonly string[] = [],
  reportTest?: (name: string, hook: Callee) => void,
): object {
  const get = (target: object, name: string | symbol, receiver: unknown): unknown => {
    if (guardState.scope !== undefined && typeof name === 'string' && !(name in target))
      report(receiver as never, name, get)
    return Reflect.get(target, name, receiver)
  }
  const has = (target: object, name: string | symbol): boolean => {
    if (guardState.scope !== undefined && typeof name === 'string' && !(name in target)) reportTest!(name, has)
    return name in target
  }
  const prototype: object = Object.create(new Proxy({}, reportTest ? { get, has } : { get }))
  for (const name of ['valueOf', 'hasOwnProperty', ...expected])
    Object.defineProperty(prototype, name, { value: Reflect.get({}, name), writable: true, configurable: true })
  return prototype
}

const traps = new Map<Shape, object>()

/** Reports reads of missing members of an object that the kernel passes to user code. */
export function trapUnknownReads<T extends object>(target: T, shape = VIEW): T {
  const report = (owner: object, name: string, hook: Callee): void => {
    guardState.scope?.slips?.onMissing(owner, name, shape, hook)
    // A property that several protocols share may ask whether a role exists.
    if (shape !== NODES && !isRoutineName(name)) reportUnknownRead(name, Object.getOwnPropertyNames(owner), hook, 1)
  }
  if (!traps.has(shape)) {
    const prototype = createTrapPrototype(report)
    // Its members are computed on demand, which Node would print as `[Getter]`.
    defineInspection(prototype, (owner: object) => ['', { ...owner }])
    traps.set(shape, prototype)
  }
  return Object.setPrototypeOf(target, traps.get(shape)!)
}
