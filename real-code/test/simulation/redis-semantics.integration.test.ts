/** Time, stream groups, crashes and scans in `redis()`. */
import { describe, expect, test } from 'vitest'
import { searchOf } from '../../../explore/exhaustive/index.js'
import type { AnyProtocol, AnyView } from '../../../kernel/index.js'
import { resolveWarnings } from '../../../kernel/user-code/diagnostics.js'
import { finallyHolds } from '../../../properties/kinds/index.js'
import { redis } from '../../simulation/index.js'
import { fieldIn, observedValues, searchSimulation } from './inline-program.js'
import { scripted, wordsIn } from './redis-scripts.js'

type Data = { k: string | null; ttl: number; queue: number; working: number; groups: { pending: number }[] }

const dataIn = (view: AnyView) => fieldIn<Data>(view, 'cache', 'data')
const finalVerdict = (protocol: AnyProtocol, holds: (data: Data, view: AnyView) => boolean) =>
  searchSimulation(protocol, [
    finallyHolds('holds', (view) => holds(dataIn(view as AnyView), view as AnyView)) as never,
  ]).verdicts.holds

const notesOf = (protocol: AnyProtocol) => {
  const search = searchOf(protocol, [], { limits: { states: 5000 } })
  const { diagnostics } = search.run(() => undefined)
  search.release()
  return resolveWarnings([diagnostics])
    .map(({ message }) => message)
    .join('\n')
}

describe('a key of setup', () => {
  const roles = { cache: redis({ setup: 'SET k v PX 1500', watch: { k: 'GET k' } }) }

  test('may expire before the first command', () => {
    expect(wordsIn([[['GET|k']]], { roles })).toEqual(['$-1', 'v'])
  })

  test('expires in the watched data although no command follows', () => {
    const verdictAt = (tickMs: number) =>
      finalVerdict(scripted([[['PING']]], { roles, clock: { horizon: 1, tickMs } }), (data) => data.k === null)
    expect([750, 1000, 1500].map(verdictAt)).toEqual(['invalid', 'valid', 'valid'])
  })

  test('has a note if it expires before finally without a clock', () => {
    expect(notesOf(scripted([[['PING']]], { roles }))).toContain('expire before finally is checked')
    expect(notesOf(scripted([[['PING']]], { roles, clock: { horizon: 1 } }))).not.toMatch(/no deadline|before finally/)
  })
})

test('a blocking command whose deadline is in the last tick has a note', () => {
  expect(notesOf(scripted([[['BLPOP|q|1.5']]], { clock: { horizon: 1 } }))).toContain('no deadline after 1000 ms')
})

test('a watched time to live is that of the step, whichever step reached the keys first', () => {
  const roles = { cache: redis({ setup: 'SET k v EX 9', watch: { ttl: 'TTL k' } }) }
  const protocol = scripted([[['PING']]], { roles, clock: { horizon: 1 } })
  expect(observedValues(protocol, (view) => dataIn(view).ttl)).toEqual(['8', '9'])
})

test.each(['TIME', 'PTTL|k', "EVAL|return redis.call('time')|0"])('%s has a note on the clock', (command) => {
  expect(notesOf(scripted([[[command]]]))).toContain('has a clock that stands still')
  expect(notesOf(scripted([[[command]]], { clock: { horizon: 1 } }))).toContain('moves only with ticks and expiries')
})

test('TIME gives the start of the tick', () => {
  const outcomes = wordsIn([[['TIME']]], { clock: { horizon: 1, tickMs: 1250 } })
  expect(outcomes).toEqual(['1704067200 0', '1704067201 250000'])
})

test('a notification of an expiry is not taken for the reply to a request', () => {
  const roles = { cache: redis({ setup: ['CONFIG SET notify-keyspace-events Ex', 'SET k v EX 1'] }) }
  const outcomes = wordsIn([[['SUBSCRIBE|__keyevent@0__:expired'], ['PING|a|b']]], { roles, clock: { horizon: 1 } })
  expect(outcomes).toContainEqual(expect.stringMatching(/message \S+ k -ERR wrong number/))
})

describe('a stream group', () => {
  const setup = ['XGROUP CREATE s g 0 MKSTREAM', 'XADD s 1-1 f v']
  const roles = { cache: redis({ setup, watch: { groups: 'XINFO GROUPS s' } }) }
  const read = (consumer: string) => [`XREADGROUP|GROUP|g|${consumer}|STREAMS|s|>`]
  const claims = (options: object) => wordsIn([[read('a'), ['XCLAIM|s|g|b|2000|1-1|JUSTID']]], { roles, ...options })

  test('gives an entry to one consumer', () => {
    expect(wordsIn([[read('a')], [read('b')]], { roles })).toEqual(['*-1 | s 1-1 f v', 's 1-1 f v | *-1'])
  })

  test('lets another consumer claim it at any step without a clock, and on time with one', () => {
    expect(claims({})).toEqual(['s 1-1 f v', 's 1-1 f v 1-1'])
    expect(claims({ clock: { horizon: 1 } })).toEqual(['s 1-1 f v'])
    expect(claims({ clock: { horizon: 2 } })).toEqual(['s 1-1 f v', 's 1-1 f v 1-1'])
  })

  test('keeps the count of deliveries of an idle entry', () => {
    const outcomes = wordsIn([[read('a'), ['XPENDING|s|g|IDLE|1|-|+|9']]], { roles })
    expect(outcomes).toEqual(['s 1-1 f v', expect.stringMatching(/1-1 a \d+ 1$/)])
  })

  test('keeps the entry of a crashed consumer pending', () => {
    const isAcknowledged = (data: Data) => data.groups[0]!.pending === 0
    const consume = (faults: object) => scripted([[read('a'), ['XACK|s|g|1-1']]], { roles, faults })
    expect(finalVerdict(consume({}), isAcknowledged)).toBe('valid')
    expect(finalVerdict(consume({ crash: 1 }), isAcknowledged)).toBe('invalid')
  })
})

describe('a client crashes', () => {
  const watch = { queue: 'LLEN q', working: 'LLEN w' }
  const options = { roles: { cache: redis({ watch }) }, faults: { crash: 1 } }

  test('while it is blocked: BLPOP may lose the job, and BLMOVE keeps it', () => {
    const isPushed = ({ type, value }: { type: string; value?: unknown }) => type === 'ok' && value === ':1\r\n'
    const isKept = ({ queue, working }: Data, { history }: AnyView) => queue + working === 1 || !history.some(isPushed)
    const verdictOf = (worker: string[][]) => finalVerdict(scripted([worker, [['RPUSH|q|a']]], options), isKept)
    expect(verdictOf([['BLPOP|q|0'], ['RPUSH|w|a']])).toBe('invalid')
    expect(verdictOf([['BLMOVE|q|w|LEFT|RIGHT|0']])).toBe('valid')
  })

  test('inside a transaction, which then has no effect', () => {
    const protocol = scripted([[['MULTI'], ['RPUSH|q|a'], ['RPUSH|w|a'], ['EXEC']]], options)
    expect(finalVerdict(protocol, ({ queue, working }) => queue === working)).toBe('valid')
    expect(finalVerdict(protocol, ({ queue }) => queue === 1)).toBe('invalid')
  })

  test('while it is subscribed, and counts as a subscriber until the server notices', () => {
    const protocol = scripted(
      [
        [['SUBSCRIBE|c', 'PING'], 1],
        [['PUBSUB|NUMSUB|c'], ['PUBSUB|NUMSUB|c']],
      ],
      options,
    )
    const counts = observedValues(protocol, ({ history }) => history.find(({ type }) => type === 'ok')?.value)
    expect(counts.map((bytes) => bytes.match(/(?<=:)\d/g)!.join(''))).toEqual(['00', '01', '10', '11'])
  })
})

describe('a scan', () => {
  const names = Array.from({ length: 12 }, (_, i) => `u${i}`)
  const setup = names.flatMap((name) => [`SET ${name} 1`, `SADD s ${name}`, `HSET h ${name} 1`, `ZADD z 1 ${name}`])
  const roles = { cache: redis({ setup }) }
  const SCAN_ALL = `local cursor, found, pages = '0', {}, 0
    repeat
      local words = { unpack(ARGV) }
      for _, word in ipairs({ cursor, 'MATCH', 'u*', 'COUNT', 5 }) do table.insert(words, word) end
      local reply = redis.call(unpack(words))
      cursor, pages = reply[1], pages + 1
      for _, each in ipairs(reply[2]) do table.insert(found, each) end
    until cursor == '0'
    return { pages, found }`

  test.each(['SCAN', 'SSCAN|s', 'HSCAN|h', 'ZSCAN|z'])('%s returns every element once, in pages', (command) => {
    const [pages, ...found] = wordsIn([[[`EVAL|${SCAN_ALL}|0|${command}`]]], { roles })[0]!.split(' ')
    const values = /^[HZ]/.test(command) ? names.map(() => '1') : []
    expect([pages, found.sort()]).toEqual(['3', [...names, ...values].sort()])
  })

  test('of a client that ignores the cursor misses keys', () => {
    const [cursor, ...found] = wordsIn([[['SCAN|0']]], { roles })[0]!.split(' ')
    expect([cursor === '0', found.length]).toEqual([false, 10])
    expect(wordsIn([[['SCAN|x']]], { roles })).toEqual(['-ERR invalid cursor'])
  })
})

test('SORT BY nosort of a set has a fixed order', () => {
  expect(wordsIn([[['SADD|s|q|b|z|a|k', 'SORT|s|BY|nosort']]])).toEqual(['5 a b k q z'])
})

test('the order of a large hash has a note', () => {
  const notesWith = (value: string) => notesOf(scripted([[[`HSET|h|f|${value}`, 'HVALS|h']]]))
  expect(notesWith('x'.repeat(65))).toContain('large hash')
  expect(notesWith('x')).not.toContain('large hash')
})

test('each run of a script draws other random numbers, as on the installed server', () => {
  const script = [["EVAL|return redis.call('sadd', 'ids', math.random(1e9))|0"]]
  const isReseeded = wordsIn([[['INFO']]])[0]!.includes('redis_version6.')
  expect(wordsIn([script, script])).toEqual(isReseeded ? ['0 | 1', '1 | 0'] : ['1 | 1'])
})
