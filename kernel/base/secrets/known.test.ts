import { inspect } from 'node:util'
import { expect, test } from 'vitest'
import { declareSecrets, maskText, rememberSecretsInSource } from './known.js'

const { stringify } = JSON
const SECRET = `s3cr3t"a'b\\c-end`

test.each<[string, (text: string) => string]>([
  ['JSON', stringify],
  ['JSON in JSON', (text) => stringify(stringify(text))],
  ['three levels of JSON', (text) => stringify(stringify(stringify(text)))],
  ['inspected text in JSON', (text) => stringify(inspect(text))],
  ['inspected text with every quote', (text) => inspect(`\`${text}`)],
  ['JSON that is cut short', (text) => `${stringify(stringify(text)).slice(0, -6)}…`],
])('masks a secret with quotes and a backslash in %s', (_, quote) => {
  declareSecrets([SECRET])
  expect(maskText(quote(SECRET))).toMatch(/^\W*\*\*\*\W*$/)
})

test('masks the value of a literal with escapes', () => {
  rememberSecretsInSource(String.raw`({ password: 'made\'up\\1' })`)
  expect(maskText(String.raw`made'up\1`)).toBe('***')
})
