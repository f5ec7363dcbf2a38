/** Calls, failures, crashes, clocks, idle timers and state merging, each on a program of a few lines. */
import { describe, expect, test } from 'vitest'
import type { AnyView } from '../../kernel/index.js'
import { always, finallyHolds } from '../../properties/kinds/property.js'
import {
  fieldIn,
  observedValues,
  outcomesAfter,
  searchSimulation,
  simulateSource,
} from '../test/simulation/inline-program.js'

const RUN = [[{ f: 'run' }]]
const [HANGS, UNCAUGHT] = ['no operation hangs', 'no error is uncaught']
const COUNTER = 'export const db = ({ disk }) => ({ add: () => (disk.n = (disk.n ?? 0) + 1) })'
const WITH_DB = { cluster: { app: 1, db: 1 }, services: ['db'], workload: RUN }

describe('calls', () => {
  test('arguments, results and errors keep their types and the order of their keys', () => {
    const protocol = simulateSource(
      `export const db = () => ({ echo: (...args) => args, deny() { throw Object.assign(new RangeError('no'), { code: 7 }) } })
      export const app = ({ call }) => ({ async run() {
        const [object, map, date, none] = await call('db', 'echo', { z: 1, a: 2 }, new Map([[1, 2n]]), new Date(5), undefined)
        const error = await call('db', 'deny').catch((e) => e)
        return [Object.keys(object).join(), map.get(1) === 2n, date.getTime(), none === undefined, error instanceof RangeError, error.code]
      } })`,
      WITH_DB,
    )
    expect(observedValues(protocol, outcomesAfter(1))).toEqual(['ok ["z,a",true,5,true,true,7]'])
  })

  test('a failed call may have taken effect, may take effect later, or never does', () => {
    const source = `${COUNTER}\nexport const app = ({ call }) => ({ run: () => call('db', 'add') })`
    const protocol = simulateSource(source, { ...WITH_DB, faults: { callFailure: 1 } })
    const observe = (view: AnyView) => {
      const outcome = outcomesAfter(1)(view)
      const isInFlight = view.inFlight.some(({ to }) => to === 'db')
      return outcome && `${outcome}: ${isInFlight ? 'in flight' : (fieldIn(view, 'db', 'disk').n ?? 0)}`
    }
    expect(observedValues(protocol, observe)).toEqual([
      'info connection to db refused: 0',
      'info connection to db reset: 1',
      'info connection to db reset: in flight',
      'ok 1: 1',
    ])
  })

  test('a rejected operation is indeterminate unless its error is definite, and its client goes on as a new process', () => {
    const protocol = simulateSource(
      `export const app = () => ({ run(definite) { throw Object.assign(new Error('no'), { definite }) } })`,
      { cluster: { app: 1 }, workload: [[false, true].map((value) => ({ f: 'run', value }))] },
    )
    const events = ({ history }: AnyView) =>
      history.length === 4 ? history.map(({ process, type }) => `${process} ${type}`).sort() : undefined
    expect(observedValues(protocol, events)).toEqual(['["0 info","0 invoke","1 fail","1 invoke"]'])
  })

  test.each([
    ['context.disk = {}', RUN, 'disk cannot be replaced'],
    ['context.show = {}', RUN, 'show cannot be replaced'],
    ['', [[{ f: 'run', args: [1] }]], 'the operation run has the field args'],
  ])('data that would be ignored is refused: %s %j', (body, workload, message) => {
    const source = `export const app = (context) => ({ run() { ${body} } })`
    expect(() => searchSimulation(simulateSource(source, { cluster: { app: 1 }, workload }))).toThrow(message)
  })

  test('a reply from before a restart does not answer a later call', () => {
    const protocol = simulateSource(
      `export const db = () => ({ echo: (n) => n })
      export const app = ({ call }) => ({ run: async (n) => (await call('db', 'echo', n)) === n })`,
      { ...WITH_DB, workload: [[1, 2].map((value) => ({ f: 'run', value }))], faults: { crash: 1, restart: 1 } },
    )
    expect(observedValues(protocol, ({ history }) => history.some(({ value }) => value === false))).toEqual(['false'])
  })

  test.each([
    ["call('bd', 'add')", /app calls bd.add\(\), but no node is named bd/],
    ["call('db', 'ad')", /db has no method ad/],
  ])('%s is an error of the model, even if the program would catch it', (call, message) => {
    const protocol = simulateSource(
      `${COUNTER}\nexport const app = ({ call }) => ({ run: () => ${call}.catch(() => 0) })`,
      WITH_DB,
    )
    expect(() => searchSimulation(protocol)).toThrow(message)
  })
})

describe('restarts', () => {
  const DRAWS = `export const app = ({ disk, send }) => { disk.id ??= crypto.randomUUID(); send('db', 'note', crypto.randomUUID(), disk.id) }
    export const db = ({ disk }) => ({ note(fresh, kept) { disk[fresh] = disk[kept] = true } })`
  const count = (faults: object) => {
    const protocol = simulateSource(DRAWS, { ...WITH_DB, workload: [], faults })
    return observedValues(protocol, (view) => Object.keys(fieldIn(view, 'db', 'disk')).length).at(-1)
  }

  test('a restarted node draws new random values, and keeps its disk unless that is wiped', () => {
    expect(count({ crash: 1, restart: 1 })).toBe('3')
    expect(count({ crash: 1, restart: 1, wipe: 1 })).toBe('4')
  })

  test.each([{}, { clock: { horizon: 1 } }])('the wall clock does not go back in a restart, with %j', (timing) => {
    const source = `export function app({ disk, show }) {
      if (disk.time) show.isForward = Date.now() >= disk.time
      else setTimeout(() => (disk.time = Date.now()), 300)
    }`
    const protocol = simulateSource(source, { cluster: { app: 1 }, faults: { crash: 2, restart: 2 }, ...timing })
    expect(observedValues(protocol, (view) => fieldIn(view, 'app').isForward)).toEqual(['true'])
  })

  test('the result says that it covers one random stream', () => {
    expect(searchSimulation(simulateSource(DRAWS, { ...WITH_DB, workload: [] })).notes).toEqual(['fixed-randomness'])
  })
})

describe('timers and clocks', () => {
  const SLEEP = 'const sleep = (ms, value) => new Promise((resolve) => setTimeout(resolve, ms, value))'
  const race = (work: string) =>
    observedValues(
      simulateSource(
        `${SLEEP}\n${COUNTER}
        export const app = ({ call }) => ({ run: () => Promise.race([sleep(50, 'late'), (async () => { ${work}; return 'done' })()]) })`,
        WITH_DB,
      ),
      outcomesAfter(1),
    )

  test('a deadline can pass during a later, shorter sleep, and must pass during sleeps that add up to more', () => {
    expect(race("await call('db', 'add'); await sleep(10)")).toEqual(['ok "done"', 'ok "late"'])
    expect(race('await sleep(10)')).toEqual(['ok "done"'])
    expect(race('for (let i = 0; i < 6; i++) await sleep(10)')).toEqual(['ok "late"'])
  })

  const HASH = "crypto.subtle.digest('SHA-256', new Uint8Array(1))"
  const TURN = 'new Promise(setImmediate)'
  describe.each([{}, { clock: { horizon: 1 } }])('with %j', (timing) => {
    test.each([
      ['0', HASH, 'sleep(5)', [0, 1]],
      ['0', HASH, HASH, [0, 1]],
      ['0', 'sleep(0)', TURN, [1]],
      ['sleep(5)', 'sleep(0)', TURN, [1]],
      [TURN, TURN, 'sleep(0)', [0, 1]],
      [TURN, 'sleep(50)', TURN, [1]],
      [TURN, TURN, TURN, [0]],
    ])('after %s, the race of %s and %s has the winners %j', (before, a, b, winners) => {
      const source = `${SLEEP}
        export const app = () => ({ async run() { await ${before}; return Promise.race([${a}, ${b}].map((p, i) => p.then(() => i))) } })`
      const protocol = simulateSource(source, { cluster: { app: 1 }, workload: RUN, ...timing })
      expect(observedValues(protocol, outcomesAfter(1))).toEqual(winners.map((i) => `ok ${i}`))
    })
  })

  const ELAPSED = `${SLEEP}\n${COUNTER}
    export const app = ({ call }) => ({ async run() {
      const [wall, monotonic] = [Date.now(), performance.now()]
      await call('db', 'add')
      return [Date.now() - wall, performance.now() - monotonic]
    } })`

  test('clocks follow the ticks, and only the wall clock jumps back', () => {
    const clock = { horizon: 1, tickMs: 100, jumps: [-1] }
    expect(observedValues(simulateSource(ELAPSED, { ...WITH_DB, clock }), outcomesAfter(1))).toEqual([
      'ok [0,0]',
      'ok [100,100]',
    ])
    const skewed = observedValues(
      simulateSource(ELAPSED, { ...WITH_DB, clock, faults: { clock: 1 } }),
      outcomesAfter(1),
    )
    expect(skewed).toEqual(['ok [-100,0]', 'ok [0,0]', 'ok [100,100]'])
  })

  test('a result states how time was treated if the program read the clock', () => {
    expect(searchSimulation(simulateSource(ELAPSED, WITH_DB)).notes).toEqual(['untimed-clock'])
    expect(searchSimulation(simulateSource(ELAPSED, { ...WITH_DB, clock: { horizon: 1 } })).notes).toEqual([
      'clock-horizon',
    ])
  })

  test('with a clock, a timer waits for its tick, and one beyond the horizon is no hang', () => {
    const source = `${SLEEP}\nexport const app = () => ({ run: () => sleep(2000) })`
    const protocol = simulateSource(source, { cluster: { app: 1 }, workload: RUN, clock: { horizon: 3 } })
    expect(observedValues(protocol, (view) => outcomesAfter(1)(view) && view.time)).toEqual(['2', '3'])
    expect(searchSimulation(protocol).verdicts[HANGS]).toBe('valid')
  })
})

describe('hangs and idle timers', () => {
  const isDone = finallyHolds<AnyView>('done', (view) => fieldIn(view, 'db', 'disk').n === 1)
  const withInterval = (body: string, setUp = '') =>
    searchSimulation(
      simulateSource(
        `export const db = ({ disk }) => ({ add: () => (disk.n = 1), get: () => disk.n })
        export function app({ call }) { let n = 0, isAsked = false; ${setUp}; setInterval(async () => { ${body} }, 100); return { run() { isAsked = true } } }`,
        { ...WITH_DB, bounds: { timeout: 2 } },
      ),
      [isDone],
    )

  test('an idle interval or an empty poll does not make finally vacuous', () => {
    const polling = withInterval("if (isAsked && !(await call('db', 'get'))) await call('db', 'add')")
    expect(polling.verdicts).toEqual({ done: 'valid', [UNCAUGHT]: 'valid', [HANGS]: 'valid' })
    expect(polling.notes).toEqual(['idle-timers'])
    expect(withInterval('n++').verdicts.done).toBe('invalid')
  })

  test.each([
    ['on its fifth firing', "if (++n === 5) await call('db', 'add')", ''],
    [
      'after an hour by the clock',
      "if (Date.now() > deadline) await call('db', 'add')",
      'const deadline = Date.now() + 3.6e6',
    ],
    ['beside a timer of an hour', '', "setTimeout(() => call('db', 'add'), 3.6e6)"],
  ])('an interval that acts %s raises no false alarm', (_, body, setUp) => {
    expect(withInterval(body, setUp).verdicts.done).not.toBe('invalid')
  })

  test('an exhausted bound on timeouts is no hang', () => {
    const source =
      'export const app = () => ({ async run() { for (let i = 0; i < 50; i++) await new Promise((r) => setTimeout(r, 5)) } })'
    const { verdicts } = searchSimulation(
      simulateSource(source, { cluster: { app: 1 }, workload: RUN, bounds: { timeout: 2 } }),
    )
    expect(verdicts[HANGS]).toBe('unknown')
  })

  test('a hang names the line at which each operation waits', () => {
    const source = `${COUNTER}
      export function app({ call }) {
        let previous
        setInterval(() => {}, 1000)
        return { async run() {
          const turn = previous
          let release
          previous = new Promise((resolve) => (release = resolve))
          await turn
          await call('db', 'add')
          release()
        } }
      }`
    const protocol = simulateSource(source, {
      ...WITH_DB,
      workload: [...RUN, ...RUN],
      faults: { loss: 1 },
      bounds: { timeout: 1 },
    })
    expect(searchSimulation(protocol).traces[HANGS]!.why).toEqual([
      "client1's run (@1) never ends at app",
      "it waits at program.js:10: await call('db', 'add')",
      expect.stringMatching(/^client2's run \(@\d\) never ends at app$/),
      'it waits at program.js:9: await turn',
      'app has no reply to db.add()',
      'the timers of app keep firing without progress',
    ])
  })

  test('a failed assertion in a method is a violation, even if the caller catches the error', () => {
    const source = `import assert from 'node:assert'
      export const db = () => ({ take: (n) => assert(n <= 1, 'overdrawn') })
      export const app = ({ call }) => ({ run: () => call('db', 'take', 2).catch(() => 0) })`
    expect(searchSimulation(simulateSource(source, WITH_DB)).traces[UNCAUGHT]!.why).toEqual([
      expect.stringMatching(/^@2, db has an uncaught error.*overdrawn \(program.js:2\)$/),
    ])
  })

  test('an unhandled rejection is reported with its line, and a handled one is not', () => {
    const run = (body: string) =>
      searchSimulation(
        simulateSource(`export const app = () => ({ run() {\n${body}\n} })`, { cluster: { app: 1 }, workload: RUN }),
      )
    expect(run("void Promise.reject(new Error('lost'))").traces[UNCAUGHT]!.why).toEqual([
      '@1, app has an uncaught error or an unhandled rejection: Error: lost (program.js:2)',
    ])
    expect(run("return Promise.reject(new Error('returned'))").verdicts[UNCAUGHT]).toBe('valid')
  })
})

describe('services', () => {
  const CALLERS = { ...WITH_DB, workload: [[{ f: 'run' }], [{ f: 'run' }], [{ f: 'run' }]] }
  const APP = "export const app = ({ call }) => ({ run: () => call('db', 'hit') })"
  const neverThird = always<AnyView>('never third', ({ history }) => history.every(({ value }) => value !== true))

  test.each([
    ['a closure', 'export function db() { let n = 0; return { hit: () => ++n === 3 } }'],
    ['a parameter', 'export const db = (_, n = 0) => ({ hit: () => (n += 1) === 3 })'],
    ['an array pattern', 'export function db() { let n = 0; return { hit: () => ([n = 0] = [n + 1])[0] === 3 } }'],
    ['an object pattern', 'export function db() { let n = 0; return { hit: () => ({ n } = { n: n + 1 }).n === 3 } }'],
    ['a rest element', 'export function db() { let s = []; return { hit: () => ([...s] = [0, ...s]).length === 3 } }'],
    ['a loop variable', 'export function db() { let n = 0; return { hit() { for (n of [n + 1]); return n === 3 } } }'],
    [
      'a variable that a helper assigns',
      'let n = 0; const next = () => ++(n); export const db = () => ({ hit: () => next() === 3 })',
    ],
    [
      'a function of the context',
      'export const db = ({ send }) => ({ hit: () => (send.n = (send.n ?? 0) + 1) === 3 })',
    ],
    ['a module', 'const seen = []; export const db = () => ({ hit: () => seen.push(0) === 3 })'],
    ['a Map', 'export function db() { const m = new Map(); return { hit: () => m.set(m.size, 0).size === 3 } }'],
    ['a field', 'export const db = () => ({ n: 0, hit() { return ++this.n === 3 } })'],
    [
      'a captured this',
      'class Db { n = 0; methods() { return { hit: () => ++this.n === 3 } } }; export const db = () => new Db().methods()',
    ],
    ['a private field', 'class Db { #n = 0; hit() { return ++this.#n === 3 } }; export const db = () => new Db()'],
    [
      'a WeakMap',
      'export function db({ disk }) { const m = new WeakMap(); return { hit: () => m.set(disk, (m.get(disk) ?? 0) + 1).get(disk) === 3 } }',
    ],
    [
      'a generator',
      'export function db() { const g = (function* () { yield; yield; yield true })(); return { hit: () => g.next().value === true } }',
    ],
    [
      'a chain of promises',
      'export function db() { let p = Promise.resolve(0); return { hit: async () => (await (p = p.then((n) => n + 1))) === 3 } }',
    ],
    ['a built-in', 'export const db = () => ({ hit: () => (Math.n = (Math.n ?? 0) + 1) === 3 })'],
    ['a web API', 'export const db = () => ({ hit: () => (URL.n = (URL.n ?? 0) + 1) === 3 })'],
    [
      'the environment',
      "export const db = () => ({ hit: () => (process.env.N = (process.env.N ?? '') + 'x') === 'xxx' })",
    ],
  ])('state that a service keeps in %s is not lost', (_, db) => {
    expect(searchSimulation(simulateSource(`${APP}\n${db}`, CALLERS), [neverThird]).verdicts['never third']).toBe(
      'invalid',
    )
  })

  test('a variable that a service initialises after its start is part of its memory', () => {
    const source = `${APP}
      export const counter = ({ disk }) => ({ next: () => (disk.n = (disk.n ?? 0) + 1) })
      export function db({ call }) {
        const methods = {}
        ;(async () => {
          methods.hit = () => ticket ?? 0
          var ticket = await call('counter', 'next').catch(() => -1)
        })()
        return methods
      }`
    const options = { cluster: { app: 1, db: 1, counter: 1 }, services: ['db', 'counter'], faults: { callFailure: 1 } }
    const protocol = simulateSource(source, { ...WITH_DB, ...options })
    const results = observedValues(protocol, ({ history }) => history.findLast(({ type }) => type === 'ok')?.value)
    expect(results).toEqual(expect.arrayContaining(['-1', '0', '1']))
  })

  test('RegExp.$1 can be read after a match, but cannot carry state to a later step', () => {
    const serviceWith = (hit: string) =>
      simulateSource(`${APP}\nexport const db = () => ({ hit: () => ${hit} })`, CALLERS)
    expect(
      searchSimulation(serviceWith("/(b)/.test('abc') && RegExp.$1 === 'b'"), [neverThird]).verdicts,
    ).toMatchObject({
      'never third': 'invalid',
    })
    expect(() => searchSimulation(serviceWith("/(.*)/.exec(RegExp.$1 + 'x')[1] === 'xxx'"), [neverThird])).toThrow(
      'RegExp.$1 was read without a match in the same step',
    )
  })

  test('a service does not repeat its random values', () => {
    const protocol = simulateSource(`${APP}\nexport const db = () => ({ hit: () => Math.random() })`, CALLERS)
    expect(
      observedValues(protocol, ({ history }) => history.findLast(({ type }) => type === 'ok')?.value),
    ).toHaveLength(3)
  })

  test('equal memories merge, without a change in behaviour', () => {
    const source = `export const app = ({ call }) => ({ run: (n) => call('db', 'put', n) })
      export function db({ disk }) { const rows = (disk.rows ??= {}); return { put(n) { rows.last = n } } }`
    const options = { ...WITH_DB, workload: [1, 2, 3].map((value) => [{ f: 'run', value }]) }
    const [merged, unmerged] = [options, { ...options, services: [] }].map((each) => simulateSource(source, each))
    const stepsOf = (view: AnyView) => (view.stateOf('db') as { step: string }).step
    expect([merged, unmerged].map((protocol) => observedValues(protocol!, stepsOf).length)).toEqual([4, 16])
    const disk = (view: AnyView) => fieldIn(view, 'db', 'disk')
    expect(observedValues(merged!, disk)).toEqual(observedValues(unmerged!, disk))
  })
})

test('nondeterminism is reported at the first input that differs', () => {
  const source = `let count = 0\n${COUNTER}
    export const app = ({ call }) => ({ async run() { await call('db', 'add'); await call('db', 'add', ++count) } })`
  expect(() => searchSimulation(simulateSource(source, { ...WITH_DB, sharedModules: true }))).toThrow(
    'app is not deterministic: at input 3 of its life, the reply to db.add(), its calls were db.add(1), and in a replay db.add(2)',
  )
})
