import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { secretsInData, secretsInEnvironment, secretsInSource } from './detect.js'

const [KEY, OTHER_KEY] = ['m4d3Up0k3y77x1', 'm4d3Up0k3y77x2']

test.each([
  `{ "db": { "password": "made-up" } }`,
  `{ "dbPass": "made-up" }`,
  `{ "jwtSecret": "made-up" }`,
  `{:password "made-up"}`,
  `{ "url": "postgres://app:made-up@db/app", "mail": "a@b" }`,
  `{"url":"postgres://app:made-up@db/app","mail":"a@b"}`,
  `{ "connection": "Server=db;Password=made-up;" }`,
  `{ "url": "jdbc:mysql://db/app?user=a&password=made-up" }`,
  `{ "url": "jdbc:oracle:thin:app/made-up@db:1521/app" }`,
  `{ "dsn": "app:made-up@tcp(db:3306)/app" }`,
  `{ "dsn": "app:made-up@/app" }`,
])('finds the password in %s, as source code and as a value', (text) => {
  expect(secretsInSource(text)).toEqual(['made-up'])
  expect(secretsInData([text])).toEqual(['made-up'])
})

test.each([
  `{ "secrets": { "stripe": "VALUE" } }`,
  `const apiKey: string = 'VALUE'`,
  `const key = process.env.GITHUB_TOKEN ?? 'VALUE'`,
  `headers['x-api-key'] = 'VALUE'`,
  `({ authorization: 'Bearer VALUE' })`,
  `({ refreshToken: isLive ? 'VALUE' : '' })`,
  `"AccountName=shop;AccountKey=VALUE;EndpointSuffix=example.com"`,
  `"https://VALUE@example.com/shop.git"`,
  `"https://example.com/?a=1&access_token=VALUE"`,
])('takes only an opaque value for a secret in %s', (text) => {
  expect(secretsInSource(text.replace('VALUE', KEY))).toEqual([KEY])
  expect(secretsInSource(text.replace('VALUE', 'order-1-try-2'))).toEqual([])
})

test.each([
  `({ password: isLive ? 'made4up5' : '', region: 'eu-west-1' })`,
  `({ password: env('DB2_PASSWORD', 'made4up5') })`,
  `const jwtSecret = new TextEncoder().encode('made4up5')`,
])('finds the secret within the expression of %s', (text) => expect(secretsInSource(text)).toEqual(['made4up5']))

test.each([
  `({ token: 'lease-0001', fencingToken: 'a1b2c3d4', tokenHolder: 'replica2' })`,
  `const secret = bytes.toString('base64url')`,
  `({ bypass: 'cache-1', compass: 'north-1', idempotencyKey: '${KEY}' })`,
  `({ token: 3, pass: 'prepare', nextPass: 'round-2', type: 'token' })`,
  `({ tokenLifetime: '15m', password: '', secret: 'v1' })`,
  `({ token: 'the highest fencing token' })`,
  `({ token: 'timeline-and-lsn' })`,
  `fetch('http://api:3000/users/ann@example.com')`,
  `({ authorization: 'Bearer {{token}}' })`,
  `fetch(url, { credentials: 'same-origin' })`,
  `({ password: { type: 'varchar(64)', minLength: 8, message: 'Too short' } })`,
])('finds none in %s', (text) => expect(secretsInSource(text)).toEqual([]))

test.each([
  'node1:3',
  'client1-7',
  'order-1234-customer-17-attempt-2',
  'client1request2',
  'participant2/transaction12',
  'waitingForTheLeader',
  'WAITING_FOR_ACKNOWLEDGEMENT',
  'lease-1700000000000',
  '2020-01-01T00:00:00.000Z',
])('shows the token %s', (token) => expect(secretsInData({ token, secret: token, accessToken: token })).toEqual([]))

test.each([
  ['0123456789abcdef', 32],
  ['ABCDEFGHIJKLMNOPQRSTUVWXYZ234567', 20],
  ['abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_', 32],
])('finds random tokens of the characters %s', (alphabet, length) => {
  const random = seedrandom.alea('1')
  const draw = () => Array.from({ length }, () => alphabet[Math.floor(random() * alphabet.length)]).join('')
  const tokens = Array.from({ length: 200 }, draw)
  expect(secretsInData({ tokens })).toEqual(tokens)
})

test.each([
  { headers: [['authorization', `Bearer ${KEY}`]] },
  { f: 'put', key: 'db/password', value: KEY },
  { f: 'txn', value: [['w', 'api-key', KEY]] },
])('takes the name of a value from its header or key in %j', (data) => expect(secretsInData(data)).toEqual([KEY]))

test.each([
  `({ passwords: { admin: '${KEY}', 'other-user': '${OTHER_KEY}' }, region: 'eu-west-1' })`,
  `{ "secrets": { "type": "from-vault", "a": { "b": "${KEY}" }, "c": ["${OTHER_KEY}"] }, "region": "eu-west-1" }`,
  `const apiKeys: Record<string, string> = { a: '${KEY}', /* } */ b: '${OTHER_KEY}' }; f('eu-west-1')`,
  `const tokens = Object.freeze({ github: '${KEY}', npm: 'Bearer ${OTHER_KEY}' })`,
])('finds every secret below the name in %s', (text) => expect(secretsInSource(text)).toEqual([KEY, OTHER_KEY]))

test('finds every secret below a name in data', () => {
  const data = {
    passwords: {
      type: 'from-vault',
      admin: 'made-up1',
      hint: 'ask the owner',
      old: { $set: ['made-up2', 'made-up3'] },
    },
    secrets: { live: { $map: [['stripe-eu', KEY]] } },
    region: 'eu-west-1',
  }
  expect(secretsInData(data)).toEqual(['made-up1', 'made-up2', 'made-up3', KEY])
})

test('an environment variable needs only the name of a secret', () => {
  const env = { API_TOKEN: 'made-up1', DBPASS: 'made-up2', DSN: 'a:made-up3@tcp(db)/a', PWD: '/srv/app', BYPASS: 'a.b' }
  expect(secretsInEnvironment({ ...env, USE_TOKEN: 'true' })).toEqual(['made-up1', 'made-up2', 'made-up3'])
})

test.each([0, 399_990, 499_990, 10_000_000])('finds a secret after a quoted value of %i characters', (length) => {
  expect(secretsInData(`note: '${'x'.repeat(length)}', token: '${KEY}'`)).toContain(KEY)
})
