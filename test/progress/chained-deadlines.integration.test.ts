/** Deadlines that count from one another, far beyond the clock's horizon. */
import { List, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { exhaust } from '../../api/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { always, suite } from '../../properties/kinds/index.js'

describe('a key rotation, in which each deadline counts from the one before', () => {
  const [ROTATION, TOKEN_LIFE, CACHE_LIFE] = [604_800, 3_600, 600]
  const words = vocabulary<{
    role: 'issuer' | 'api'
    message:
      | { type: 'fetch'; at: number }
      | { type: 'keys'; at: number; keys: number[] }
      | { type: 'token'; key: number; until: number }
    timer: 'rotate' | 'issue' | 'warm'
  }>()
  const PUBLISHED = [[1], [1, 2], [1, 2], [2]]
  const Issuer = Record({ phase: 0, since: 0 })
  const Api = Record({ keys: List<number>(), freshUntil: 0, key: 0, until: 0, hasRejected: false })
  const fetch = (at: number) => words.send('issuer', { type: 'fetch', at })

  function verify(state: ReturnType<typeof Api>, now: number) {
    const idle = state.merge({ key: 0, until: 0 })
    if (now >= state.until) return words.next(idle)
    if (now >= state.freshUntil) return words.next(state, fetch(now))
    return words.next(idle.set('hasRejected', !state.keys.includes(state.key)))
  }

  test.each([
    ['nothing is too short', 900, 7_200, false, 'valid'],
    ['the new key signs before the caches expire', 540, 7_200, false, 'invalid'],
    ['the old key is retired before its tokens expire', 900, 1_800, false, 'invalid'],
    ['the age of the cache counts from the reply', 900, 7_200, true, 'invalid'],
  ])('%s', async (_, lead, keep, countsFromReply, verdict) => {
    const issuer = words.role({
      init: () => words.next(Issuer(), words.setTimer('rotate'), words.setTimer('issue')),
      timeout: {
        rotate(state, { now }) {
          if (now < state.since + [ROTATION, lead, keep][state.phase]!)
            return words.next(state, words.setTimer('rotate'))
          const rotated = Issuer({ phase: state.phase + 1, since: now })
          return state.phase < 2 ? words.next(rotated, words.setTimer('rotate')) : words.next(rotated)
        },
        issue: (state, { now }) =>
          words.next(
            state,
            words.send('api', { type: 'token', key: state.phase < 2 ? 1 : 2, until: now + TOKEN_LIFE }),
          ),
      },
      receive: {
        fetch: (state, { at }) =>
          words.next(state, words.send('api', { type: 'keys', at, keys: PUBLISHED[state.phase]! })),
      },
    })
    const api = words.role({
      init: () => words.next(Api(), words.setTimer('warm')),
      timeout: { warm: (state, { now }) => words.next(state, fetch(now)) },
      receive: {
        token: (state, { key, until }, { now }) => verify(state.merge({ key, until }), now),
        keys: (state, { at, keys }, { now }) =>
          verify(state.merge({ keys: List(keys), freshUntil: (countsFromReply ? now : at) + CACHE_LIFE }), now),
      },
    })
    const rotation = words.protocol({
      name: 'rotation',
      roles: { issuer, api },
      cluster: () => ({ issuer: 1, api: 1 }),
      configs: { only: {} },
      workload: () => [],
      clock: { horizon: 3 },
      bounds: { timeout: 6 },
    })
    const accepts = always<ViewOf<typeof rotation>>(
      'no valid token is rejected',
      ({ nodes }) => !nodes.api[0]!.hasRejected,
    )
    expect((await exhaust(suite(rotation, [accepts]), { workers: 1, database: false })).verdict).toBe(verdict)
  })
})
