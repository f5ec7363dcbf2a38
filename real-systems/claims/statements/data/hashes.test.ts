import { expect, test } from 'vitest'
import { cassandraToken, kafkaHash, sparkHash, utf8 } from './hashes.js'

// Kafka's UtilsTest.testMurmur2.
test.each([
  ['21', -973932308],
  ['foobar', -790332482],
  ['a-little-bit-long-string', -985981536],
  ['a-little-bit-longer-string', -1486304829],
  ['lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8', -58897971],
  ['abc', 479470107],
])("Kafka's murmur2 of %s", (key, hash) => {
  expect(kafkaHash(utf8(key))).toBe(hash)
})

// The token tests of Cassandra's Python and Ruby drivers; the last from those of a Rust driver. Each character is a byte.
test.each([
  ['123', -7468325962851647638n],
  ['\x00\xff\x10\xfa\x99'.repeat(10), 5837342703291459765n],
  ['\xfe'.repeat(8), -8927430733708461935n],
  ['\x10'.repeat(8), 1446172840243228796n],
  ['9223372036854775807', 7162290910810015547n],
  [String.fromCharCode(...Array(256).keys()).repeat(4), 7627370222079200297n],
])("Cassandra's token, vector %#", (key, token) => {
  expect(cassandraToken(Buffer.from(key, 'latin1'))).toBe(token)
})

// Computed with Cassandra's Python driver: none of the vectors above has more than eight trailing bytes.
test("Cassandra's token with a long tail of bytes above 127", () => {
  const tokens = [9, 31].map((length) => cassandraToken(Uint8Array.from({ length }, (_, i) => 200 + i)))
  expect(tokens).toEqual([-4572749116631959270n, 4398332801500074197n])
})

test("Spark's hash, as in the documentation of pyspark.sql.functions.hash", () => {
  expect(sparkHash(utf8('ABC'))).toBe(-757602832)
  expect(sparkHash(utf8('DEF'), sparkHash(utf8('ABC')))).toBe(599895104)
})

// Computed with Spark, and published in the tests of engines that imitate it.
test("Spark's hash of four-byte words, of empty input, and of trailing bytes above 127", () => {
  expect(['hello', '', '😁', '天地'].map((key) => sparkHash(utf8(key)) >>> 0)).toEqual([
    3286402344, 142593372, 885025535, 2395000894,
  ])
})
