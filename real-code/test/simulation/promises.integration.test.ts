/** Compares the order of microtasks and the detection of unhandled rejections with real Node, on random programs. */
import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { runInNode, runMethod, useProgramFolders } from './sandbox-driver.js'

const writeProgram = useProgramFolders()

/** Statements over earlier promises `a` and `b`. Each defines the promise `p`, and `E` is an error of its own. */
const PROMISE_FORMS = [
  'Promise.reject(E)',
  'Promise.resolve(1)',
  'Promise.resolve(a)',
  'Subclass.reject(E)',
  'Subclass.resolve(a)',
  'new Subclass((_, reject) => queueMicrotask(() => reject(E)))',
  'new Promise((resolve) => process.nextTick(resolve, a))',
  'new Promise((_, reject) => process.nextTick(reject, E))',
  'a.then(L)',
  'a.then(() => { throw E })',
  'a.catch(L)',
  'a.catch(() => b)',
  'a.finally(L)',
  'Promise.all([a, b])',
  'Promise.race([a, b])',
  'Promise.allSettled([a, b])',
  'Promise.any([a, b])',
  '(async () => { await a; L() })()',
  '(async () => { await 1; throw E })()',
  '(async () => { await { then: (resolve) => resolve() }; throw E })()',
  '(async () => { try { await a } catch { L() } })()',
  '(async () => { await 1; await 2; return a })()',
  '(async () => { try { for await (const _ of [a, b]) L() } catch { L() } })()',
  '(async function* () { yield a })().next()',
  '(async function* () { yield* [a, b] })().next()',
  '(async () => { try { for await (const _ of (async function* () { yield* new Set([1, a, b]) })()) L() } catch { L() } })()',
  '(async function* () { yield* (function* () { yield* [] ; return a })(); L() })().next()',
  '(async function* () { yield* (async function* () { yield a })() })().next()',
  '(async function* () { return a })().next()',
  '(async function* () {})().return(a)',
  '(process.nextTick(() => a.catch(L)), a)',
  '(a.constructor, b)',
  'Promise.try(() => a)',
  'Array.fromAsync([a, b])',
  'Array.fromAsync([1, 2], () => (L(), a))',
  'Array.fromAsync({ length: 2, 0: a, 1: b })',
  'Array.fromAsync((function* () { try { yield a; yield b } finally { L() } })(), () => b)',
  'Array.fromAsync((async function* () { try { yield a } finally { await b } })(), () => { throw E })',
  '(async () => { await using _ = { [Symbol.asyncDispose]: () => a }; await b })()',
  '(async () => { try { await using _ = { [Symbol.dispose]() { throw E } }; await a } catch { L() } })()',
  '(async () => { await using _ = { [Symbol.dispose]: () => a }, __ = { [Symbol.asyncDispose]() { throw E } } })()',
  '(async () => { await using stack = new AsyncDisposableStack(); stack.defer(L); stack.adopt(a, (each) => each) })()',
  '((stack) => (stack.use({ [Symbol.dispose]: () => a }), stack.use({ [Symbol.asyncDispose]: () => b }), stack.disposeAsync()))(new AsyncDisposableStack())',
  '(async () => { await using items = (async function* () { try { yield } finally { await a } })(); await items.next() })()',
]

function randomPromiseMethod(random: () => number): string {
  const below = (n: number) => Math.floor(random() * n)
  const statements = Array.from({ length: 2 + below(4) }, (_, i) => {
    const [a, b] = [`p${below(i + 1)}`, `p${below(i + 1)}`]
    const names = { a, b, E: `new Error('${i}')`, L: `log.push.bind(log, ${i}, 0)` }
    const form = PROMISE_FORMS[below(PROMISE_FORMS.length)]!
    return `const p${i + 1} = ${form.replace(/\b[abEL]\b/g, (name) => names[name as 'a'])}`
  })
  return `() => {
    const log = [], p0 = Promise.${below(2) ? 'resolve' : 'reject'}('first')
    ${statements.join('\n')}
    return new Promise((resolve) => setImmediate(() => resolve(log.filter(Number.isInteger))))
  }`
}

test('random promise programs have the order and the first unhandled rejection that they have in Node', () => {
  const random = seedrandom('promises')
  const methods = Array.from({ length: 900 }, () => randomPromiseMethod(random))
  const file = writeProgram({
    'promises.mjs': `class Subclass extends Promise {}\nexport const main = () => ({ ...[${methods.join(',')}] })`,
  })
  const sandbox = new Sandbox(file, { sharedModules: true })
  const outcomes = Object.values(runInNode(file))
  for (const [i, expected] of outcomes.entries()) {
    const { value, uncaught } = runMethod(sandbox, String(i))
    expect({ value, uncaught: uncaught?.message }, methods[i]).toEqual(expected)
  }
  expect(outcomes.filter(({ uncaught }) => uncaught === undefined).length).toBeGreaterThan(100)
  expect(outcomes.filter(({ uncaught }) => uncaught !== undefined).length).toBeGreaterThan(100)
})
