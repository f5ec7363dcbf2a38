import { expect, test } from 'vitest'
import { parseResp } from '../../guest/environment/resp.js'
import { watchedReplyOf } from './watch-replies.js'

test.each([
  ['UTF-8 text', '$2\r\n\xc3\xa9\r\n', 'é'],
  ['other bytes', '$2\r\n\xc0a\r\n', '0xc061'],
  ['binary fields of a hash', '%2\r\n$1\r\n\x80\r\n:1\r\n$1\r\n\x81\r\n_\r\n', { '0x80': 1, '0x81': null }],
  ['integers around 2^53', '*2\r\n:9007199254740991\r\n:9007199254740993\r\n', [2 ** 53 - 1, '9007199254740993']],
  ['scores', '*3\r\n,1.5\r\n,1e300\r\n,-inf\r\n', [1.5, 1e300, '-inf']],
])('a watched reply keeps %s', (_, bytes, expected) => {
  expect(watchedReplyOf(parseResp(bytes)!)).toEqual(expected)
})
