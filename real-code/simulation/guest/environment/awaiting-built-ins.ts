/**
 * The built-ins that await a value without calling the promise hooks, so that a rejection which they pass on would count as
 * unhandled. Each is adapted so that `promises.ts` sees the handler, with the same order of microtasks.
 */
import { DELEGATE_GLOBAL } from './boundary.js'
import { awaitedByEngine } from './promises.js'

type Source = Partial<Iterable<unknown> & AsyncIterable<unknown> & ArrayLike<unknown>>

// The program may replace these.
const { apply } = Reflect

/** Any other value is left for the built-in to reject. */
const withHandledResult = (callback: unknown, self?: unknown): unknown =>
  typeof callback === 'function' ? (...args: unknown[]) => awaitedByEngine(apply(callback, self, args)) : callback

/** Returns an iterable whose iterators pass each result of their methods through `adapt`. */
const adaptIterable = (source: Source, key: symbol, adapt: (result: IteratorResult<unknown>) => unknown) => ({
  [key]() {
    const iterator = Reflect.get(source, key).call(source)
    const methodNamed = (name: string, method = iterator[name]) =>
      typeof method === 'function' ? (...args: unknown[]) => adapt(apply(method, iterator, args)) : method
    return { next: methodNamed('next'), return: methodNamed('return'), throw: methodNamed('throw') }
  },
})

/** The engine awaits each item of a synchronous iterable that is iterated asynchronously. Other values are returned as they are. */
function withHandledItems(source: Source | null | undefined): unknown {
  if (typeof source?.[Symbol.iterator] !== 'function' || source[Symbol.asyncIterator] != null) return source
  return adaptIterable(source, Symbol.iterator, (result) =>
    Object(result) === result ? { done: result.done, value: awaitedByEngine(result.value) } : result,
  )
}

/** The engine's own conversion is hidden from programs. Source: ECMA-262, `CreateAsyncFromSyncIterator`. */
const toAsyncIterator = (iterator: Iterator<unknown>): AsyncIterator<unknown> => ({
  async next() {
    const { done, value } = iterator.next()
    try {
      return { done, value: await value } as IteratorResult<unknown>
    } catch (error) {
      try {
        if (!done) iterator.return?.()
      } catch {
        // The item's error takes precedence.
      }
      throw error
    }
  },
  async return() {
    return { done: true, value: iterator.return ? await iterator.return().value : undefined }
  },
})

/** `Array.fromAsync` awaits the results of an asynchronous iterator, or the elements of an array-like object. */
function withHandledSteps(source: Source | null | undefined): unknown {
  if (source == null) return source
  if (typeof source[Symbol.asyncIterator] === 'function')
    return adaptIterable(source, Symbol.asyncIterator, awaitedByEngine)
  if (typeof source[Symbol.iterator] === 'function')
    return withHandledSteps({ [Symbol.asyncIterator]: () => toAsyncIterator(source[Symbol.iterator]!()) })
  const get = (_: object, key: string | symbol) =>
    typeof key === 'symbol' || key === 'length' ? Object(source)[key] : awaitedByEngine(Object(source)[key])
  return new Proxy({}, { get })
}

function adaptFromAsync(): void {
  const native = Array.fromAsync
  Object.assign(Array, {
    fromAsync(items: Source, ...[map, self]: unknown[]) {
      return apply(native, this, [withHandledSteps(items), withHandledResult(map, self)])
    },
  })
}

/** The engine turns a synchronous method into one that returns a promise, as this does. */
function disposerOf(resource: Partial<AsyncDisposable & Disposable> | null | undefined): unknown {
  const method = resource?.[Symbol.asyncDispose]
  const fallback = method == null ? resource?.[Symbol.dispose] : undefined
  return typeof fallback === 'function' ? async () => void fallback.call(resource) : method
}

function adaptDisposableStack(): void {
  const { prototype } = AsyncDisposableStack
  const { adopt, defer, use } = prototype
  Object.assign(prototype, {
    adopt(value: unknown, dispose: unknown) {
      return apply(adopt, this, [value, withHandledResult(dispose)])
    },
    defer(dispose: unknown) {
      apply(defer, this, [withHandledResult(dispose)])
    },
    use(value: object | null | undefined) {
      const dispose = disposerOf(value)
      apply(use, this, [dispose == null ? value : { [Symbol.asyncDispose]: withHandledResult(dispose, value) }])
      return value
    },
  })
}

function adaptAsyncIterators(): void {
  const prototype = Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}.prototype))
  const dispose = prototype[Symbol.asyncDispose]
  Object.assign(prototype, {
    [Symbol.asyncDispose](this: AsyncIterator<unknown>) {
      return apply(dispose, { return: withHandledResult(this.return, this) }, [])
    },
  })
}

export function installAwaitingBuiltIns(): void {
  Object.defineProperty(globalThis, DELEGATE_GLOBAL, { value: withHandledItems })
  adaptFromAsync()
  adaptDisposableStack()
  adaptAsyncIterators()
}
