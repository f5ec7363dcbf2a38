/** The protocols of `npm start` behave as their suites declare at other sizes, and with clients at any node. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { drawValues } from '../../../kernel/draws/index.js'
import { idsOf } from '../../../models/shared/requests.js'
import type { CheckOutput } from '../../../runner/check/result.js'
import { splitCases } from '../../harness/long-cases.js'
import { tries } from '../../harness/thorough.js'
import { quickly } from '../run.js'

const size = (min: number, max: number) => fc.integer({ min, max })
const names = (prefix: string, count: number) => Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`)
const homes = (prefix: string, count: number) =>
  fc.array(fc.constantFrom(...names(prefix, count)), { minLength: 1, maxLength: 4 })
const writeAndRead = (extra: object) => (at: string | undefined, i: number) => [
  { f: 'write', value: i + 1, at, ...extra },
  { f: 'read', at, ...extra },
]

const CONFIGS: Record<string, fc.Arbitrary<object>> = {
  raft: size(2, 5).chain((servers) =>
    homes('server', servers).map((at) => ({ servers, clients: at.map(writeAndRead({})), timeouts: 3 })),
  ),
  'quorum-store': size(2, 5).chain((replicas) =>
    size(1, 3).map((clients) => ({
      replicas,
      readQuorum: (replicas >> 1) + 1,
      writeQuorum: (replicas >> 1) + 1,
      versions: 'asked',
      reads: 'write-back',
      clients: names('proxy', clients).map((_, i) => writeAndRead({ key: 'x' })(undefined, i)),
    })),
  ),
  'multi-leader': size(2, 4).chain((leaders) =>
    homes('leader', leaders).map((at) => ({ leaders, clients: at.map(writeAndRead({ key: 'x' })) })),
  ),
  'crdt-state': size(2, 4).chain((replicas) =>
    homes('replica', replicas).map((all) => ({
      replicas,
      clients: all.map((at) => [
        { f: 'add', value: 1, at },
        { f: 'read', at },
      ]),
    })),
  ),
  'order-saga': fc.record({ orders: size(1, 3).map((count) => names('ORD-', count)), stock: size(1, 3) }),
  'two-phase-commit': size(1, 5).chain((participants) =>
    fc.subarray([...idsOf('participant', participants)]).map((unwilling) => ({ participants, unwilling })),
  ),
  'idempotent-sink': size(1, 4).map((count) => ({ orders: names('order', count) })),
}

splitCases(
  Object.entries(CONFIGS),
  ([protocol]) => protocol === 'idempotent-sink',
  (cases) => {
    test.each(cases)('%s has no usage error and no unexpected violation', async (protocol, configs) => {
      for (const config of drawValues(configs, { seed: 1, count: tries(5, 40) })) {
        const given = JSON.stringify(config)
        const flags = ['--config', given, '--runs', '200', '--json', '--no-database']
        const { code, stdout, stderr } = await quickly(['check', protocol, ...flags])
        expect([0, 1, 2], `${given}\n${stderr}`).toContain(code)
        const { properties, error } = (JSON.parse(stdout) as CheckOutput).targets[0]!
        expect(error, given).toBeUndefined()
        const unexpected = properties.filter(({ verdict, expected }) => verdict === 'invalid' && expected !== 'refuted')
        expect(
          unexpected.map(({ name }) => name),
          given,
        ).toEqual([])
      }
    })
  },
)
