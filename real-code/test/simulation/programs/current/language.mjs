/** Recent syntax and built-ins of the language, for comparison with Node. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { nextTurn, orderOf, outcomeOf } from './outcome.mjs'

const fail = async () => {
  throw new RangeError('failed')
}
const resource = (dispose = async () => {}) => ({ [Symbol.asyncDispose]: dispose })

async function* pages(last = () => 2) {
  yield 1
  yield last()
}

const lifetime = []
{
  using _ = { [Symbol.dispose]: () => lifetime.push('disposed') }
  lifetime.push('used')
}

const disposal = {
  usingInModule: () => lifetime,
  awaitUsing: () =>
    orderOf(async (log) => {
      await using _a = resource(async () => log('a'))
      await using _b = { [Symbol.dispose]: () => log('b') }
      await using _c = null
    }),
  awaitUsingInLoop: () =>
    orderOf(async (log) => {
      for (await using _ of [resource(async () => log('a')), resource(fail)]) log('body')
    }),
  suppressedError: () =>
    orderOf(async () => {
      await using _ = resource(fail)
      throw new TypeError('first')
    }),
  stackThatRejects: () =>
    orderOf(async (log) => {
      await using stack = new AsyncDisposableStack()
      stack.defer(() => log('last'))
      stack.adopt('adopted', async (value) => log(value))
      stack.use({ [Symbol.dispose]: () => log('sync') })
      stack.use(null)
      stack.use(resource(() => nextTurn().then(fail)))
    }),
  stackWithSeveralErrors: () =>
    orderOf(() => {
      const stack = new AsyncDisposableStack()
      stack.defer(fail)
      stack.defer(() => JSON.parse('{'))
      stack.use({ [Symbol.dispose]: () => JSON.parse('{') })
      return stack.move().disposeAsync()
    }),
  stackThatNobodyAwaits() {
    const stack = new AsyncDisposableStack()
    stack.defer(fail)
    void stack.disposeAsync()
    return nextTurn()
  },
  stackMisuse: () =>
    Promise.all(['use', 'defer', 'adopt'].map((name) => outcomeOf(() => new AsyncDisposableStack()[name]({}, 1)))),
  stackKeepsContext() {
    const [storage, stack, seen] = [new AsyncLocalStorage(), new AsyncDisposableStack(), []]
    for (let i = 0; i < 2; i++) stack.defer(() => storage.run(seen.push(storage.getStore()), nextTurn))
    return storage.run('outer', () => stack.disposeAsync()).then(() => seen)
  },
  generatorAsResource: () =>
    orderOf(async (log) => {
      await using items = (async function* () {
        try {
          yield 1
        } finally {
          log('closed')
          await fail()
        }
      })()
      await items.next()
    }),
}

const iteration = {
  fromAsyncOfGenerator: () => orderOf(() => Array.fromAsync(pages(), (n, i) => n + i)),
  fromAsyncOfArray: () => orderOf(() => Array.fromAsync([1, Promise.resolve(2)])),
  fromAsyncOfArrayLike: () => orderOf(() => Array.fromAsync({ length: 2, 0: Promise.resolve(1) }, String)),
  fromAsyncThatRejects: async () => [
    await orderOf(() => Array.fromAsync(pages(fail))),
    await orderOf(() => Array.fromAsync(pages(), fail)),
    await orderOf(() => Array.fromAsync([1], fail)),
    await orderOf(() => Array.fromAsync([fail()])),
    await orderOf(() => Array.fromAsync({ length: 1, 0: fail() })),
    await orderOf(() => Array.fromAsync(null)),
    await orderOf(() => Array.fromAsync([], 1)),
  ],
  fromAsyncOfSubclass: async () => (await class List extends Array {}.fromAsync([1])).constructor.name,
  fromAsyncKeepsContext() {
    const storage = new AsyncLocalStorage()
    return storage.run('outer', () => Array.fromAsync(pages(), () => storage.getStore()))
  },
  forAwait: () =>
    orderOf(async (log) => {
      for await (const item of [Promise.resolve('a'), 'b']) log(item)
      for await (const item of pages()) if (item > 1) break
    }),
  forAwaitClosesAfterRejection: () =>
    orderOf(async (log) => {
      function* batches() {
        try {
          yield fail()
        } finally {
          log('closed')
        }
      }
      for await (const batch of batches()) log(batch)
    }),
  promiseTry: async () => [
    await orderOf(() => Promise.try(fail)),
    await orderOf(() => Promise.try(JSON.parse, '{')),
    await orderOf(() => {
      const { promise, resolve } = Promise.withResolvers()
      resolve(fail())
      return promise
    }),
  ],
}

const EPOCH = Temporal.Instant.fromEpochMilliseconds(0)

const time = {
  nowFollowsDate: () => Math.abs(Temporal.Now.instant().epochMilliseconds - Date.now()) < 60_000,
  nowInZones: () => [
    Temporal.Now.timeZoneId(),
    Temporal.Now.zonedDateTimeISO().offset,
    Temporal.Now.zonedDateTimeISO('Asia/Tokyo').offset,
    ...['plainDateISO', 'plainTimeISO', 'plainDateTimeISO'].map((name) => Temporal.Now[name]().constructor.name),
  ],
  unknownZone: () => outcomeOf(() => Temporal.Now.plainDateISO('Mars/Olympus')),
  misspeltMember: () => outcomeOf(() => Temporal.Now.instance()),
  temporalTexts() {
    const zoned = EPOCH.toZonedDateTimeISO('Asia/Tokyo')
    // That hour does not exist in St. John's.
    const skipped = Temporal.PlainDateTime.from('2024-03-10T02:30')
    const values = [EPOCH, zoned, skipped, zoned.toPlainDate(), zoned.toPlainTime(), Temporal.Duration.from('PT90M')]
    return [...values.map((value) => value.toLocaleString()), EPOCH.toLocaleString('en-CA', { dateStyle: 'short' })]
  },
  temporalInIntl: () => [new Intl.DateTimeFormat().format(EPOCH), new Intl.DurationFormat().format({ hours: 1000 })],
  temporalFromDate: () => new Date(1970, 0, 2).toTemporalInstant().since(EPOCH).total('hours'),
  dateFromObject: () => [['2020-01-01T00:00'], { valueOf: () => 5 }, new Date(7)].map((value) => +new Date(value)),
}

const data = {
  collections: () => [
    new Map().getOrInsert('a', 1),
    new WeakMap().getOrInsertComputed({}, () => 2),
    [...new Set('abc').symmetricDifference(new Set('cd'))],
    Iterator.concat('ab'.split(''), new Set('c')).drop(1).toArray(),
  ],
  bytes: () => [
    Uint8Array.fromHex('ff00').toBase64(),
    Buffer.from('hi').toHex(),
    structuredClone(Float16Array.of(0.1))[0],
  ],
  numbers: () => [JSON.stringify([JSON.rawJSON('1e1000')]), Math.sumPrecise?.([1e20, 1, -1e20]), Atomics.pause()],
  patterns: () => [/^(?i:get) x/.test('GET x'), /(?<n>1)|(?<n>2)/.exec('2').groups.n, RegExp.escape('$5')],
  patternIsNotRewritten: () => String(() => /[\p{L}--a]/v).includes('/v'),
  errorTest: () => [new RangeError(), new DOMException(), AbortSignal.abort().reason, {}].map(Error.isError),
  importMeta: async () => [
    import.meta.main,
    Object.keys(import.meta),
    import.meta.resolve('fs'),
    import.meta.resolve('./a.mjs') === new URL('a.mjs', import.meta.url).href,
    await outcomeOf(() => import.meta.resolve('no-such-package')),
    (({ url, dirname }) => url === import.meta.url && dirname === import.meta.dirname)(import.meta),
  ],
}

export const main = () => ({ ...disposal, ...iteration, ...time, ...data })
