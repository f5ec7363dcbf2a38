import { expect, it } from 'vitest'
import { audited } from '../../test/audit/audited.js'
import { setupOf } from '../index.js'
import { mongodb } from '../registry.js'

const CONF = `
# network interfaces
net:
  port: 27017 # of all members
#security:
replication:
  replSetName: "rs0"
`
const ENV = `PORT=80
MONGO_URL="mongodb://app:w=0@a:27017,b/shop?replicaSet=rs0&W=1&readconcernlevel=majority&readPreference=nearest"
# MONGO_URL=mongodb://old/?w=majority
`
const setup = (text: string, version = '8.0', file = 'settings') => setupOf(mongodb, version, [{ file, text }])

it('reads mongod.conf and connection strings, with any line ending', () => {
  for (const written of [ENV, ENV.replaceAll('\n', '\r\n')]) {
    const { values, origins, others } = setup(written)
    expect(values).toMatchObject({ w: '1', readConcernLevel: 'majority', readPreference: 'nearest', journal: true })
    expect(origins.w).toEqual({ file: 'settings', line: 2 })
    expect(others).toEqual(['replicaSet'])
  }
  for (const written of [CONF, CONF.replaceAll('\n', '\r\n')])
    expect(setup(written).others).toEqual(['net.port', 'replication.replSetName'])
})

it("uses the version's default write concern", () => {
  expect(setup(CONF, '4.4').values.w).toBe('1')
  expect(setup(CONF, '5.0').values.w).toBe('majority')
})

it('explains why a file is invalid', () => {
  expect(() => setup('mongodb://a/?w=most')).toThrow(/expected w to be majority, or .*, got 'most' \(settings:1\)/)
  expect(() => setup('net:\n port: 1\n  bindIp: 2')).toThrow(/expected YAML.*\(settings:2\)/)
  expect(setup('mongodb://a/?readConcernLevl=local').remarks).toEqual([
    expect.stringMatching(/mean readConcernLevel\?/),
  ])
})

it.each([
  [{}, { 'no-loss': 'holds', 'reads-own-writes': 'holds', 'reads-survive': 7 }],
  [{ readConcernLevel: 'majority' }, { 'reads-own-writes': 'holds', 'reads-survive': 'holds' }],
  [{ version: '4.4' }, { 'no-loss': 4 }],
  [{ w: '1', readConcernLevel: 'majority' }, { 'reads-own-writes': 2 }],
  [{ journal: 'false' }, { 'no-loss': 8 }],
  [{ readPreference: 'secondaryPreferred' }, { 'reads-own-writes': 5 }],
  [{ w: '2' }, { 'no-loss': expect.stringMatching(/are modelled, got w=2/) }],
])('with %j', (assumed, answers) => {
  expect(audited(mongodb, {}, assumed)).toMatchObject(answers)
})
