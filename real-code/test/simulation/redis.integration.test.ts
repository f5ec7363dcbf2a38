/** `redis()` against the installed server. */
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { TestRandom } from '../../../checkers/testing/random.js'
import { finallyHolds } from '../../../properties/kinds/index.js'
import { RedisProcess, Supervisor, startOnFreePort } from '../../../real-systems/servers/index.js'
import { createLinkedProject, REPOSITORY, read } from '../../../test/cli/docs-project.js'
import { blocksOf, sectionOf } from '../../../test/cli/markdown.js'
import { faultline, LONG } from '../../../test/cli/run.js'
import { tries } from '../../../test/harness/thorough.js'
import { parseRespValues } from '../../simulation/guest/environment/resp.js'
import { redis } from '../../simulation/index.js'
import { expectWakeable } from '../../simulation/servers/redis/command-rules.js'
import { RespLink } from '../../simulation/servers/redis/resp-link.js'
import { fieldIn, observedValues, searchSimulation } from './inline-program.js'
import { outcomesOf, scripted, simulate, wordsIn } from './redis-scripts.js'
import { programPath } from './sandbox-driver.js'

describe('generated commands have the outcomes of a plain script that plays every order', () => {
  const supervisor = new Supervisor()
  afterAll(() => supervisor.dispose())
  const opening = (async () => {
    const { port } = await startOnFreePort((free) => {
      const server = new RedisProcess({ supervisor, name: 'reference', port: free, password: 'secret' }, 'redis')
      server.initialize('save ""')
      return server
    })
    return Promise.all([0, 1].map(() => RespLink.open(port, 'secret')))
  })()

  const PIECES = [
    ...[
      'INCR|n',
      'GET|n',
      'SET|n|5|NX',
      'GETDEL|n',
      'APPEND|n|x',
      'RENAME|n|l',
      'RPUSH|l|a',
      'LPOP|l',
      'HSET|h|b|1',
    ].map((line) => [line]),
    ['HSET|h|a|1', 'HGETALL|h'],
    ['SELECT|1', 'INCR|n'],
    ['WATCH|n', 'MULTI', 'INCR|n', 'EXEC'],
    ['MULTI', 'INCR|n', 'RPUSH|l|b', 'EXEC'],
    ["EVAL|return redis.call('incrby', KEYS[1], 2)|1|m", 'GET|m'],
    ['SCRIPT|LOAD|return 1'],
    ['EVALSHA|e0e1f9fabfc9d4800c877a703b823ac0578ff8db|0'],
    ['XADD|s|1-1|f|v', 'XLEN|s'],
    ['XGROUP|CREATE|s|g|0|MKSTREAM', 'XADD|s|2-1|f|v', 'XREADGROUP|GROUP|g|c|STREAMS|s|>'],
    ['XACK|s|g|2-1', 'XPENDING|s|g'],
  ]

  function* orders(left: number[]): Generator<number[]> {
    if (left.every((count) => count === 0)) yield []
    for (const [i, count] of left.entries())
      if (count > 0) for (const rest of orders(left.with(i, count - 1))) yield [i, ...rest]
  }

  async function playEveryOrder(commands: string[][]): Promise<string[]> {
    const links = await opening
    const outcomes = new Set<string>()
    for (const order of orders(commands.map(({ length }) => length))) {
      for (const link of links) await link.recycle()
      await links[0]!.ask(['FLUSHALL'], ['SCRIPT', 'FLUSH'])
      const replies = commands.map((): string[] => [])
      for (const i of order) {
        links[i]!.send(commands[i]![replies[i]!.length]!.split('|'))
        replies[i]!.push((await links[i]!.read()).bytes)
      }
      outcomes.add(replies.map((each) => each.join('')).join('| '))
    }
    return [...outcomes].sort()
  }

  test.each(Array.from({ length: tries(8, 200) }, (_, seed) => seed))('seed %i', async (seed) => {
    const random = new TestRandom(`redis ${seed}`)
    const draw = () => random.pick(PIECES)
    const commands = [0, 1].map(() => [...draw(), ...draw(), 'GET|n'].slice(0, 5))
    // The second client sends a pipeline.
    const scripts = [commands[0]!.map((line) => [line]), [commands[1]!]]
    expect(outcomesOf(scripts)).toEqual(await playEveryOrder(commands))
  })

  /** Each has one possible reply, after `SETUP`: no collection has two members. */
  // biome-ignore format: a table
  const REPLACED = [
    ...['SPOP', 'SRANDMEMBER'].flatMap((name) =>
      ['one', 'one|0', 'one|1', 'one|5', 'one|-2', 'none', 'none|1', 'none|-1', 'text', 'text|1', 'text|x', 'one|1.0', 'one|0x1',
        'one|', 'one|1|1', 'one|99999999999999999999'].map((args) => `${name}|${args}`)),
    'SPOP', 'SRANDMEMBER', 'SMEMBERS|one', 'SMEMBERS|none', 'SMEMBERS|text', 'SINTER|one|one', 'SUNION|one|none', 'SDIFF|one|none',
    'KEYS|o*', 'KEYS', 'SCAN|0|MATCH|o*|COUNT|99', 'SCAN|0|TYPE|hash|COUNT|99', 'SCAN', 'SCAN|x', 'SCAN|0|COUNT|0', 'SCAN|0|MATCH',
    'SSCAN|one|0', 'SSCAN|none|0', 'SSCAN|text|0', 'SSCAN|one', 'HSCAN|hash|0', 'ZSCAN|scores|0', 'TIME|1',
    'SORT|one|BY|nosort|GET|#|GET|none*', 'SORT|one|BY|nosort|STORE|copy', 'SORT|text|BY|nosort',
  ]
  const SETUP = ['SADD|one|a', 'SET|text|t', 'HSET|hash|f|v', 'ZADD|scores|1.5|m']
  /** Tells `nil` from `false`, and a set from a list. */
  const inScript = (protocol: number) => (command: string) => [
    `EVAL|redis.setresp(${protocol}) local reply = redis.pcall(unpack(ARGV)) return { type(reply), cjson.encode(reply) }|0|${command}`,
  ]

  test.each<[string, (command: string) => string[]]>([
    ['alone', (command) => [command]],
    ['in a transaction', (command) => ['MULTI', command, 'EXEC']],
    ['in a script with RESP2', inScript(2)],
    ['in a script with RESP3', inScript(3)],
  ])('and so has a replaced command %s', { tags: ['long'] }, async (_, linesOf) => {
    // The reply to SADD shows whether the member was removed.
    const lines = REPLACED.flatMap((command) => [...linesOf(command), 'SADD|one|a'])
    for (const protocol of [2, 3]) {
      const commands = [`HELLO|${protocol}`, ...SETUP, ...lines]
      const [simulated, real] = [outcomesOf([commands.map((line) => [line])]), await playEveryOrder([commands])].map(
        ([bytes]) => parseRespValues(bytes!).map(({ start, end }, i) => `${commands[i]} ${bytes!.slice(start, end)}`),
      )
      // The reply to HELLO has the id of the connection.
      expect(simulated!.slice(1)).toEqual(real!.slice(1))
    }
  })

  test('and so has a replaced command on a subscribed connection', async () => {
    const commands = ['SUBSCRIBE|c', 'SPOP|s', 'TIME', 'INFO']
    expect(outcomesOf([[commands]])).toEqual(await playEveryOrder([commands]))
  })
})

test('a script with RESP3 reads and pops a set in one order', () => {
  const members = Array.from({ length: 30 }, (_, i) => `m${i}`)
  const script =
    "redis.setresp(3) return { redis.call('spop', 's'), redis.call('smembers', 's'), redis.call('spop', 's', 1) }"
  const [first, second] = [members, members.toReversed()].map((added) =>
    wordsIn([[[`SADD|s|${added.join('|')}`, `EVAL|${script}|0`]]]),
  )
  expect(first).toEqual([expect.stringMatching(/^30 m0 (m\d+ ){29}m1$/)])
  expect(second).toEqual(first)
})

test('SPOP is refused if a subscriber would be notified of another command', () => {
  const roles = { cache: redis({ setup: ['CONFIG SET notify-keyspace-events Es', 'SADD s a'] }) }
  expect(wordsIn([[['SPOP|s']]], { roles })).toEqual(['a'])
  expect(() => wordsIn([[['PSUBSCRIBE|*']], [['SPOP|s']]], { roles })).toThrow('SPOP is not simulated')
})

test('a write between WATCH and EXEC aborts the transaction, even if it leaves the same value', () => {
  const watcher = [['SET|n|1'], ['WATCH|n'], ['MULTI', 'GET|n', 'EXEC']]
  expect(wordsIn([watcher, [['SET|n|1']]])).toEqual(['OK OK OK QUEUED *-1 | OK', 'OK OK OK QUEUED 1 | OK'])
})

test('a blocking pop is woken or times out, and waiters are served in the order of their arrival', () => {
  expect(wordsIn([[['BLPOP|q|5']], [['RPUSH|q|a']]])).toEqual(['*-1 | 1', 'q a | 1'])
  expect(wordsIn([[['BLPOP|q|0']], [['BLPOP|q|0']], [['RPUSH|q|a|b']]])).toEqual(['q a | q b | 2', 'q b | q a | 2'])
  expect(searchSimulation(scripted([[['BLPOP|q|0']]])).verdicts['no operation hangs']).toBe('invalid')
})

test('after a break, the server has run any prefix of a pipeline', () => {
  const roles = { cache: redis({ watch: { list: 'LRANGE l 0 -1' } }) }
  const protocol = scripted([[['RPUSH|l|a', 'RPUSH|l|b']]], { roles, faults: { callFailure: 1 } })
  const finalList = finallyHolds(
    'has both',
    (view) => fieldIn<{ list: string[] }>(view as never, 'cache', 'data').list.length !== 1,
  )
  expect(searchSimulation(protocol, [finalList as never]).verdicts['has both']).toBe('invalid')
  expect(observedValues(protocol, (view) => fieldIn(view, 'cache', 'data').list)).toEqual(['["a","b"]', '["a"]', '[]'])
})

test('a blocking read of a stream sees only later entries', () => {
  const outcomes = wordsIn([[['XREAD|BLOCK|100|STREAMS|s|$']], [['XADD|s|*|f|v']]])
  expect(outcomes).toEqual(['*-1 | 1704067200000-0', 's 1704067200000-0 f v | 1704067200000-0'])
})

test.each([2, 3])('a subscriber gets later messages in order, in RESP%i', (protocol) => {
  const outcomes = wordsIn([[[`HELLO|${protocol}`, 'SUBSCRIBE|c'], 1], [['PUBLISH|c|x', 'PUBLISH|c|y']]])
  expect(new Set(outcomes.map((text) => text.replace(/.*subscribe c 1 /, '')))).toEqual(
    new Set(['message c x | 1 1', 'message c x message c y | 1 1', 'message c y | 0 1']),
  )
})

describe('a key expires', () => {
  const script = [['SET|k|v|PX|1500'], ['PTTL|k']]
  test('at any step without a clock', () => expect(wordsIn([script])).toEqual(['OK -2', 'OK 1500']))

  test('on time with a clock', () => {
    expect(wordsIn([script], { clock: { horizon: 1, tickMs: 500 } })).toEqual(['OK 1000', 'OK 1500'])
    expect(wordsIn([script], { clock: { horizon: 2 } })).toEqual(['OK -2', 'OK 1500', 'OK 500'])
  })

  test('with a notification', () => {
    const listener = [['CONFIG|SET|notify-keyspace-events|Ex', 'SET|k|v|EX|1', 'SUBSCRIBE|__keyevent@0__:expired'], 1]
    expect(wordsIn([listener])).toEqual([expect.stringMatching(/message __keyevent@0__expired k$/)])
  })

  test('not before the end, if its deadline is beyond the horizon', () => {
    const roles = { cache: redis({ setup: 'SET k "a b" EX 60', watch: { k: 'GET k' } }) }
    const stays = finallyHolds('stays', (view) => fieldIn(view as never, 'cache', 'data').k === 'a b')
    const protocol = scripted([[['GET|k']]], { roles, clock: { horizon: 1 } })
    expect(searchSimulation(protocol, [stays as never]).verdicts.stays).toBe('valid')
  })

  test('only with libfaketime', () => {
    vi.stubEnv('FAULTLINE_LIBFAKETIME', '')
    const roles = { cache: redis({ database: 1 }) }
    expect(wordsIn([[['INCR|n']]], { roles })).toEqual(['1'])
    expect(() => wordsIn([script], { roles })).toThrow(/SET depends on the server's clock.*libfaketime/)
    vi.unstubAllEnvs()
  })
})

test('unordered and random replies are deterministic, also in transactions and scripts', () => {
  const commands = [
    'SADD|s|e|d|c|b|a',
    'MULTI',
    'SMEMBERS|s',
    'SPOP|s',
    'EXEC',
    "EVAL|return redis.call('smembers', 's')|0",
  ]
  expect(wordsIn([[commands, ['SPOP|s|2', 'SSCAN|s|0', 'SPOP|none']]])).toEqual([
    '5 OK QUEUED QUEUED a b c d e a b c d e b c 0 d e $-1',
  ])
})

test.each([
  ['RANDOMKEY', /RANDOMKEY is not simulated: its result is random/],
  ["EVAL|return redis.pcall('randomkey')|0", /RANDOMKEY is not simulated/],
  ['SORT|s|BY|w_*|ALPHA', /SORT BY … ALPHA is not simulated/],
  ['CLIENT|TRACKING|on', /CLIENT TRACKING is not simulated/],
  ['JSON.GET|k', /JSON.GET is not simulated: Redis .* does not have it/],
])('%s is refused by name', (command, message) => {
  expect(() => outcomesOf([[[command]]])).toThrow(message)
})

test('a read of a group that blocks with CLAIM is refused, but not one of a consumer with that name', () => {
  const read =
    (consumer: string, ...options: string[]) =>
    () =>
      expectWakeable(['XREADGROUP', 'GROUP', 'g', consumer, 'BLOCK', '0', ...options, 'STREAMS', 'claim', '>'])
  expect(read('c', 'claim', '1000')).toThrow('BLOCK … CLAIM is not simulated')
  expect(read('claim')).not.toThrow()
})

test('watch reads typed values, and must not write', () => {
  const roles = (watch: Record<string, string>) => ({ cache: redis({ setup: [['HSET', 'h', 'é', 1]], watch }) })
  const protocol = scripted([[['DEL|h']]], { roles: roles({ hash: 'HGETALL h', count: 'HLEN h' }) })
  expect(observedValues(protocol, (view) => fieldIn(view, 'cache', 'data')).map((text) => JSON.parse(text))).toEqual(
    expect.arrayContaining([
      { hash: { é: '1' }, count: 1 },
      { hash: {}, count: 0 },
    ]),
  )
  expect(() => outcomesOf([[['GET|n']]], { roles: roles({ n: 'INCR n' }) })).toThrow('only reads keys, got INCR')
})

describe('ioredis without resending leaves a command pending when its connection breaks', { tags: ['long'] }, () => {
  test('check finds it in 5.11.1 with default options, and the command that is run twice with resending', {
    tags: ['long'],
    timeout: LONG.testMs,
  }, async () => {
    const command = ['check', programPath('ioredis-resend.check.mjs'), '--workers', '1']
    const { code, stdout } = await faultline(command, LONG)
    expect(code).toBe(1)
    expect(stdout).toMatch(/VIOLATED: no operation hangs.*Found: config once/s)
    const resending = await faultline([...command, '--config', 'resending'], LONG)
    expect(resending.stdout).toContain('VIOLATED: counts at most once')
    expect(resending.stdout).toContain('ioredis-resend.mjs:6')
  })

  test('6.2.0 is proved', () => {
    const protocol = simulate('ioredis-resend.mjs', {
      alias: { ioredis: 'ioredis-fixed' },
      config: { resends: false },
      workload: [[{ f: 'count' }], [{ f: 'count' }]],
      faults: { callFailure: 1 },
    })
    expect(searchSimulation(protocol)).toMatchObject({ isComplete: true, verdicts: { 'no operation hangs': 'valid' } })
  })
})

test('the guide finds its race, and proves the fix', { tags: ['long'], timeout: LONG.testMs }, async () => {
  const section = blocksOf(sectionOf(read('docs/real-code/databases.md'), 'Code against a real Redis'))
  const blocks = (wanted: string) => section.filter(({ language }) => language === wanted).map(({ text }) => text)
  const cwd = createLinkedProject()
  symlinkSync(join(REPOSITORY, 'node_modules/ioredis'), join(cwd, 'node_modules/ioredis'))
  for (const block of blocks('typescript')) writeFileSync(join(cwd, /^\/\/ (\S+)/.exec(block)![1]!), block)
  const commands = blocks('sh').map((block) => block.trim())
  const run = (line: string) => faultline([...line.split(' ').slice(2), '--workers', '1'], { cwd, ...LONG })
  const found = await run(commands[0]!)
  expect(found.code).toBe(1)
  for (const line of blocks('text')[0]!.trim().split('\n')) expect(found.stdout).toContain(line)
  expect(found.stdout).toMatch(/GET stock → 1 +stock.ts:10/)
  expect((await run(commands[1]!)).code).toBe(0)
})
