/**
 * Compares the guards with the running Node. A member that they do not know fails a test here: guard it, or add it to the list
 * that gives the reason why it needs no guard.
 */
import { execFileSync } from 'node:child_process'
import crypto from 'node:crypto'
import os from 'node:os'
import timers from 'node:timers'
import promises from 'node:timers/promises'
import { expect, test } from 'vitest'
import { MUTATION } from '../user-code/source/lint.js'
import { listAmbientInputs } from './ambient/inputs.js'
import { listLocalized } from './ambient/locale.js'
import { LOCAL_DATE_METHOD } from './ambient/time-zone.js'
import { ModelGuards } from './model-guards.js'
import { runGuarded } from './run-guarded.js'
import { ITERATOR_METHODS } from './slips/iterator-hooks.js'
import { PREDICATE_METHODS } from './slips/missing-return.js'
import { IDENTITY_METHODS } from './slips/native-hooks.js'

/** Names that are separated by white space, by the reason why they need no guard, or by the guard that they have elsewhere. */
type Reasons = Readonly<Record<string, string>>

/** Test runners add members to `globalThis` and `process`, so those are listed by a fresh Node. */
const LISTING = `console.log(JSON.stringify({
  globalThis: Object.getOwnPropertyNames(globalThis), process: Object.getOwnPropertyNames(process) }))`
const fresh: Record<string, string[]> = JSON.parse(
  execFileSync(process.execPath, ['--input-type=commonjs'], { input: LISTING, encoding: 'utf8' }),
)
/** Code from standard input gets the built-in modules and the variables of CommonJS as globals. */
const OF_SCRIPTS = [...process.getBuiltinModule('node:module').builtinModules, 'module', 'exports', 'require']
const isListed = (name: string): boolean => !name.startsWith('_') && !/^(constructor|prototype|length|name)$/.test(name)

const temporal = Reflect.get(globalThis, 'Temporal')
const { ofArray, ofSet, ofTwoSets, ofMap } = IDENTITY_METHODS
const typedArray = Object.getPrototypeOf(Uint8Array.prototype)
const generator = Object.getPrototypeOf(function* () {}).prototype

const SUBJECTS: [name: string, owner: object, Reasons, guarded?: readonly string[], members?: string[]][] = [
  [
    'globalThis',
    globalThis,
    {
      'listed below': `Array Map Set WeakMap WeakSet Iterator Object Math Date Temporal Intl Atomics AbortSignal process crypto
        performance navigator globalThis global Crypto SubtleCrypto Performance Navigator String Number BigInt`,
      pure: `Function parseFloat parseInt Infinity NaN undefined Boolean Symbol RegExp JSON Proxy Reflect eval isFinite isNaN
        Error AggregateError EvalError RangeError ReferenceError SyntaxError TypeError URIError SuppressedError DOMException
        QuotaExceededError ArrayBuffer SharedArrayBuffer DataView Buffer Uint8Array Int8Array Uint16Array Int16Array Uint32Array
        Int32Array BigUint64Array BigInt64Array Uint8ClampedArray Float16Array Float32Array Float64Array decodeURI
        decodeURIComponent encodeURI encodeURIComponent escape unescape atob btoa URL URLSearchParams URLPattern TextEncoder
        TextDecoder structuredClone DisposableStack AbortController EventTarget Blob FormData Headers Request Response CryptoKey
        WebAssembly ByteLengthQueuingStrategy CountQueuingStrategy`,
      'answers after the call has returned': `Promise AsyncDisposableStack FinalizationRegistry BroadcastChannel MessageChannel
        MessagePort WebSocket PerformanceObserver PerformanceObserverEntryList TransformStream TransformStreamDefaultController
        WritableStream WritableStreamDefaultController WritableStreamDefaultWriter ReadableStream ReadableStreamDefaultReader
        ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableByteStreamController ReadableStreamDefaultController
        TextEncoderStream TextDecoderStream CompressionStream DecompressionStream`,
      'returns nothing': 'console clearTimeout clearInterval clearImmediate',
      'unwatched: an object that is stamped with the time': `Event CustomEvent MessageEvent CloseEvent ErrorEvent File
        PerformanceEntry PerformanceMark PerformanceMeasure PerformanceResourceTiming`,
      'unwatched: state outside the model': 'WeakRef Storage localStorage sessionStorage',
    },
    [],
    fresh.globalThis!.filter((name) => !OF_SCRIPTS.includes(name) || /^(process|crypto|console)$/.test(name)),
  ],
  [
    'process',
    process,
    {
      'has a stand-in during a call': 'env',
      'answers after the call has returned': 'nextTick finalization',
      'unwatched: a fact about the host': `version versions arch platform release config features title argv argv0 execArgv
        execPath pid ppid debugPort cwd umask getuid geteuid getgid getegid getgroups constrainedMemory report moduleLoadList
        allowedNodeEnvironmentFlags sourceMapsEnabled getActiveResourcesInfo domain`,
      'unwatched: acts on the process, or does I/O': `binding dlopen getBuiltinModule exitCode exit reallyExit abort kill execve
        chdir loadEnvFile ref unref emitWarning stdout stdin stderr openStdin initgroups setgroups setegid seteuid setgid setuid
        setSourceMapsEnabled setUncaughtExceptionCaptureCallback addUncaughtExceptionCaptureCallback
        hasUncaughtExceptionCaptureCallback`,
    },
    [],
    fresh.process!,
  ],
  [
    'node:crypto',
    crypto,
    {
      'listed below': 'webcrypto subtle',
      'calls the global, which is guarded': 'getRandomValues',
      pure: `argon2 argon2Sync checkPrime checkPrimeSync createCipheriv createDecipheriv createHash createHmac createMac
        createPrivateKey createPublicKey createSecretKey createVerify diffieHellman hkdf hkdfSync parsePKCS12 pbkdf2 pbkdf2Sync
        privateDecrypt privateEncrypt publicDecrypt scrypt scryptSync timingSafeEqual verify hash decapsulate Certificate
        Cipheriv Decipheriv Hash Hmac KeyObject Verify X509Certificate constants`,
      'unwatched: pure with some algorithms, or with a given key': `sign createSign Sign createECDH ECDH createDiffieHellman
        createDiffieHellmanGroup getDiffieHellman DiffieHellman DiffieHellmanGroup`,
      'unwatched: a fact about the host':
        'getCiphers getCipherInfo getCurves getHashes getMacs getFips setFips fips setEngine secureHeapUsed',
    },
  ],
  ['crypto', globalThis.crypto, { 'listed below': 'subtle' }, [], Object.getOwnPropertyNames(Crypto.prototype)],
  [
    'crypto.subtle',
    SubtleCrypto.prototype,
    {
      'answers after the call has returned': `encrypt decrypt sign verify digest generateKey deriveKey deriveBits importKey
        exportKey wrapKey unwrapKey getPublicKey encapsulateBits encapsulateKey decapsulateBits decapsulateKey`,
    },
  ],
  [
    'performance',
    performance,
    {
      'returns nothing': 'clearMarks clearMeasures clearResourceTimings setResourceTimingBufferSize',
      'reads what a guarded function has recorded': `getEntries getEntriesByName getEntriesByType markResourceTiming timerify
        onresourcetimingbufferfull`,
      'unwatched: a fact about the host': 'timeOrigin nodeTiming toJSON',
    },
    [],
    Object.getOwnPropertyNames(Object.getPrototypeOf(performance)),
  ],
  [
    'node:os',
    os,
    {
      'unwatched: a fact about the host': `arch availableParallelism endianness getPriority setPriority homedir hostname
        networkInterfaces platform release tmpdir totalmem type userInfo version machine constants EOL devNull`,
    },
  ],
  [
    'navigator',
    Object.getPrototypeOf(navigator),
    {
      'answers after the call has returned': 'locks',
      'unwatched: a fact about the host': 'hardwareConcurrency language languages userAgent platform',
    },
  ],
  [
    'node:timers',
    timers,
    { 'listed below': 'promises', 'returns nothing': 'clearTimeout clearImmediate clearInterval' },
  ],
  ['node:timers/promises', promises, { 'listed below': 'scheduler' }],
  ['scheduler', promises.scheduler, {}, [], Object.getOwnPropertyNames(Object.getPrototypeOf(promises.scheduler))],
  ['AbortSignal', AbortSignal, { pure: 'abort any' }],
  [
    'Atomics',
    Atomics,
    {
      pure: 'load store add sub and or xor exchange compareExchange isLockFree',
      'only delays the call': 'wait waitAsync notify pause',
    },
  ],
  [
    'Math',
    Math,
    {
      pure: `abs acos acosh asin asinh atan atanh atan2 ceil cbrt expm1 clz32 cos cosh exp floor f16round fround hypot imul log
        log1p log2 log10 max min pow round sign sin sinh sqrt tan tanh trunc E LN10 LN2 LOG10E LOG2E PI SQRT1_2 SQRT2`,
    },
  ],
  ['Date', Date, { pure: 'UTC', 'guarded by hookTimeZone': 'parse' }],
  [
    'Date.prototype',
    Date.prototype,
    {
      pure: `toISOString toUTCString toGMTString toJSON toTemporalInstant valueOf getTime setTime getSeconds setSeconds
        getMilliseconds setMilliseconds`,
    },
    Object.getOwnPropertyNames(Date.prototype).filter(
      (name) => LOCAL_DATE_METHOD.test(name) || /^[gs]etUTC/.test(name),
    ),
  ],
  [
    'Temporal',
    temporal,
    {
      'listed below': 'Now',
      'pure but for toLocaleString':
        'PlainDate PlainTime PlainDateTime ZonedDateTime Duration Instant PlainYearMonth PlainMonthDay',
    },
  ],
  ['Temporal.Now', temporal.Now, { 'guarded by hookTimeZone': 'timeZoneId' }],
  ['Intl', Intl, { pure: 'getCanonicalLocales supportedValuesOf Locale' }],
  [
    'Object',
    Object,
    {
      'has a stand-in during a call': 'keys values entries',
      'is a write to the check of the source': 'assign',
      pure: `getOwnPropertyDescriptor getOwnPropertyDescriptors getOwnPropertyNames getOwnPropertySymbols hasOwn is create
        getPrototypeOf isExtensible isFrozen isSealed fromEntries groupBy`,
      'unwatched: changes its argument': 'preventExtensions seal freeze defineProperties defineProperty setPrototypeOf',
    },
  ],
  ['Array', Array, { pure: 'isArray from of', 'is a promise to the check of the source': 'fromAsync' }],
  [
    'Array.prototype',
    Array.prototype,
    {
      pure: `at concat slice join keys entries values forEach flat flatMap map reduce reduceRight toReversed toSorted toSpliced
        with toString`,
      'passes the locale on to its elements': 'toLocaleString',
      'only reorders': 'sort reverse',
    },
    [...PREDICATE_METHODS, ...ofArray],
  ],
  [
    'a typed array',
    typedArray,
    {
      pure: `buffer byteLength byteOffset at entries keys values forEach includes indexOf lastIndexOf join map reduce reduceRight
        slice subarray toReversed toSorted toString with`,
      'unwatched: takes a predicate, but no state holds one': 'every filter find findIndex findLast findLastIndex some',
      'passes the locale on to its elements': 'toLocaleString',
      'only reorders': 'sort reverse',
    },
  ],
  ['Map', Map, { 'has a stand-in during a call': 'groupBy' }],
  ['Map.prototype', Map.prototype, { pure: 'entries forEach keys size values' }, ofMap],
  ['Set', Set, {}],
  ['Set.prototype', Set.prototype, { pure: 'entries forEach keys size values' }, [...ofSet, ...ofTwoSets]],
  ['WeakMap.prototype', WeakMap.prototype, { 'is meant to compare by identity': 'get has' }],
  ['WeakSet.prototype', WeakSet.prototype, { 'is meant to compare by identity': 'has' }],
  ['Iterator', Iterator, { 'begins with Symbol.iterator, which is guarded': 'from concat' }],
  ['Iterator.prototype', Iterator.prototype, {}, ITERATOR_METHODS],
  ['a generator', generator, { 'tells its caller when it has ended': 'next return throw' }],
  ...[[].values(), new Map().values(), new Set().values(), ''.matchAll(/a/g)].map((each): (typeof SUBJECTS)[number] => [
    String(each),
    Object.getPrototypeOf(each),
    { 'tells its caller when it has ended': 'next' },
  ]),
]

const isCollection = (owner: object): boolean =>
  owner === typedArray || [Array, Map, Set, WeakMap, WeakSet].some(({ prototype }) => prototype === owner)

test.each(SUBJECTS)('every member of %s is guarded or classified', (_, owner, reasons, guarded = [], given) => {
  const members = (given ?? Object.getOwnPropertyNames(owner)).filter(isListed)
  const known = [
    ...guarded,
    ...Object.values(reasons).flatMap((names) => names.split(/\s+/)),
    ...listAmbientInputs().flatMap((each) => (each.owner === owner ? each.names : [])),
    ...listLocalized().flatMap(([each, name]) => (each === owner ? name : [])),
    ...members.filter((name) => isCollection(owner) && MUTATION.test(name)),
  ]
  expect(members.filter((name) => !known.includes(name))).toEqual([])
})

test('every method of a text or a number that names a locale gets the default one', () => {
  for (const { prototype } of [String, Number, BigInt]) {
    const localized = listLocalized().flatMap(([owner, name]) => (owner === prototype ? name : []))
    expect(Object.getOwnPropertyNames(prototype).filter((name) => /locale/i.test(name))).toEqual(localized)
  }
})

test('every listed input exists, and a handler that calls it is refused', () => {
  const scope = new ModelGuards('toy').scopeOf('toy: handler')
  for (const { owner, prefix, names } of listAmbientInputs())
    for (const name of names)
      expect(() => runGuarded(scope, () => Reflect.get(owner!, name).call(owner), []), name).toThrow(
        `it is impure: it calls ${prefix}${name}()`,
      )
  expect(() => runGuarded(scope, () => crypto.getRandomValues(new Uint8Array(1)), [])).toThrow('it is impure')
})
