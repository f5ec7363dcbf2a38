/** A `finally` that ignores a timer is judged where only that timer is left, by every search, and must not rely on it. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { exhaustVerdictOf } from '../../explore/exhaustive/index.js'
import { searchOf, symbolicSearchOf } from '../../explore/exhaustive/sound-search.js'
import { Sampler } from '../../explore/index.js'
import { guidedSearch } from '../../explore/random/guided/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { type AnyProperty, finallyHolds } from '../../properties/kinds/index.js'
import { erased } from '../protocols/minimal.js'

type Bug = 'none' | 'silent' | 'retries-forever'
const { role, next, send, setTimer, cancelTimer, protocol } = vocabulary<{
  role: 'sender' | 'receiver'
  message: { type: 'job' } | { type: 'done' } | { type: 'ping' }
  timer: 'watchdog' | 'retry'
  config: { bug: Bug }
}>()

/** The watchdog never stops, and ends any wait. */
const watched = protocol({
  name: 'watched',
  roles: {
    sender: role({
      init: ({ config }) =>
        next(
          Record({ waits: true })(),
          send('receiver', { type: 'job' }),
          setTimer('watchdog'),
          ...(config.bug === 'retries-forever' ? [setTimer('retry')] : []),
        ),
      receive: { done: (state) => next(state.set('waits', false), cancelTimer('retry')) },
      timeout: {
        watchdog: (state) => next(state.set('waits', false), send('receiver', { type: 'ping' }), setTimer('watchdog')),
        retry: (state) => next(state, send('receiver', { type: 'job' }), setTimer('retry')),
      },
    }),
    receiver: role({
      init: () => Record({})(),
      receive: {
        job: (state, _, { config }) =>
          config.bug === 'none' ? next(state, send('sender', { type: 'done' })) : next(state),
        ping: (state) => next(state),
      },
    }),
  },
  cluster: () => ({ sender: 1, receiver: 1 }),
  configs: { default: { bug: 'none' } },
  workload: () => [],
  bounds: { timeout: 2 },
})

const waitEnds = (ignoredTimers: string[]) =>
  finallyHolds<ViewOf<typeof watched>>('the wait ends', ({ nodes }) => !nodes.sender[0]!.waits, {
    ignoredTimers: () => ignoredTimers,
  }) as unknown as AnyProperty

const CASES: [Bug, string[], string][] = [
  ['none', [], 'unknown'],
  ['silent', [], 'unknown'],
  ['none', ['watchdog'], 'valid'],
  ['silent', ['watchdog'], 'invalid'],
  ['retries-forever', ['watchdog'], 'invalid'],
]

test.each(CASES)('with the bug %s, ignoring %j: %s', (bug, ignored, verdict) => {
  const property = waitEnds(ignored)
  for (const start of [searchOf, symbolicSearchOf]) {
    const search = start(erased(watched), [property], { system: { config: { bug } } })
    expect(exhaustVerdictOf(property, search.run(), 'holds', undefined).verdict, start.name).toBe(verdict)
    search.release()
  }
  const request = { seed: 1, depth: 20, open: [property.name] }
  const sampler = new Sampler(erased(watched), [property], { config: { bug } })
  const [finding] = sampler.batch({ ...request, start: 0, count: 30 }).findings
  expect(finding!.run !== undefined || finding!.stall?.isProved === true).toBe(verdict === 'invalid')
  const guided = guidedSearch(sampler, { ...request, strategy: 'phases', steps: 200, until: [] })
  expect(guided.findings).toHaveLength(verdict === 'invalid' && bug === 'silent' ? 1 : 0)
})

test.each([
  ['watchdog', /expected an array of timer names, got .watchdog./],
  [undefined, /expected an array of timer names, got undefined/],
  [['watchdg'], /no timer is named .watchdg.; did you mean watchdog\?/],
])('refuses the ignored timers %j', (ignored, message) => {
  const property = waitEnds(ignored as never)
  for (const start of [searchOf, symbolicSearchOf])
    expect(() => start(erased(watched), [property], {}).run()).toThrow(message)
  const request = { seed: 1, depth: 20, open: [property.name], start: 0, count: 5 }
  expect(() => new Sampler(erased(watched), [property], {}).batch(request)).toThrow(message)
})
