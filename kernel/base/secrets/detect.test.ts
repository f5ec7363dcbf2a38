import { expect, test } from 'vitest'
import { secretsInData, secretsInSource } from './detect.js'

test.each([
  `{ "db": { "password": "made-up" } }`,
  `{ "dbPass": "made-up" }`,
  `{ "secrets": { "stripe": "made-up" } }`,
  `{ "url": "postgres://app:made-up@db/app", "mail": "a@b" }`,
  `{"url":"postgres://app:made-up@db/app","mail":"a@b"}`,
  `{ "connection": "Server=db;Password=made-up;" }`,
  `const apiKey: string = 'made-up'`,
  `const key = process.env.GITHUB_TOKEN ?? 'made-up'`,
  `headers['x-api-key'] = 'made-up'`,
  `({ authorization: 'Bearer made-up' })`,
])('finds the secret in %s', (text) => expect(secretsInSource(text)).toEqual(['made-up']))

test.each([
  `({ password: isLive ? 'made4up5' : '', region: 'eu-west-1' })`,
  `({ password: env('DB2_PASSWORD', 'made4up5') })`,
  `const jwtSecret = new TextEncoder().encode('made4up5')`,
])('finds the secret within the expression of %s', (text) => expect(secretsInSource(text)).toEqual(['made4up5']))

test.each([
  `({ token: 'lease-0001', fencingToken: 'a1b2c3d4', tokenHolder: 'replica2' })`,
  `const secret = bytes.toString('base64url')`,
  `({ token: 3, pass: 'prepare', type: 'token' })`,
  `({ tokenLifetime: '15m', password: '', secret: 'v1' })`,
  `({ token: 'the highest fencing token' })`,
  `({ token: 'timeline-and-lsn' })`,
  `fetch('http://api:3000/users/ann@example.com')`,
  `({ authorization: 'Bearer {{token}}' })`,
  `fetch(url, { credentials: 'same-origin' })`,
  `({ password: { type: 'varchar(64)', minLength: 8, message: 'Too short' } })`,
])('finds none in %s', (text) => expect(secretsInSource(text)).toEqual([]))

test('a token is a secret in settings, but not in a run', () => {
  const data = { token: 'client1-7', headers: [['authorization', 'Bearer made-up']] }
  expect(secretsInData(data, true)).toEqual(['client1-7', 'made-up'])
  expect(secretsInData(data, false)).toEqual(['made-up'])
})

test.each([
  `({ passwords: { admin: 'made-up1', 'other-user': 'made-up2' }, region: 'eu-west-1' })`,
  `{ "secrets": { "type": "from-vault", "a": { "b": "made-up1" }, "c": ["made-up2"] }, "region": "eu-west-1" }`,
  `const apiKeys: Record<string, string> = { a: 'made-up1', /* } */ b: 'made-up2' }; f('eu-west-1')`,
  `const tokens = Object.freeze({ github: 'made-up1', npm: 'Bearer made-up2' })`,
])('finds every secret below the name in %s', (text) => expect(secretsInSource(text)).toEqual(['made-up1', 'made-up2']))

test.each([true, false])('finds every secret below a name in data (settings: %s)', (isSettings) => {
  const data = {
    passwords: { admin: 'made-up1', hint: 'ask the owner' },
    secrets: {
      type: 'from-vault',
      live: { $map: [['stripe-eu', 'made-up2']] },
      old: { $set: ['made-up3', 'made-up4'] },
    },
    region: 'eu-west-1',
  }
  expect(secretsInData(data, isSettings)).toEqual(['made-up1', 'made-up2', 'made-up3', 'made-up4'])
})
