import { expect, test } from 'vitest'
import { SourceFile } from './file.js'
import { SourceTexts } from './texts.js'

const textsOf = (source: string): SourceTexts => new SourceTexts([new SourceFile('model.ts', source)])
const JOINED = "const KINDS = ['read', 'write']; const done = (kind) => kind + '-done'"

test.for([
  ['reversed', "type Status = 'reserved' | 'reversed'"],
  ['reversed', 'const STATUSES = Object.keys({ reserved: 1, reversed: 2 })'],
  ['Reversed', 'enum Status { Reserved, Reversed }'],
  ['TimeoutError', 'class TimeoutError extends Error {}'],
  ['reversed', "const STATUSES = 'reserved reversed'.split(' ')"],
  ['order', "const kind = ('order:' + id).split(':')[0]"],
  ['paid', "const status = 'PAID'.toLowerCase()"],
  ['write-done', JOINED],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: it is source text
  ['phase-c2', "const NODES = ['b', 'c']; const phase = `phase-${node}${round}`"],
  ['read/write', "const key = ['read', 'write'].join('/')"],
] as const)('%s may be produced by %s', ([text, source]) => {
  expect(textsOf(source).mayProduce(text)).toBe(true)
})

test.for([
  ['overchaged', "always('never overchaged', (s) => s.log.slice(1).includes('overchaged')); set('overcharged')"],
  ['wirte-done', JOINED],
  ['write-dnoe', JOINED],
  ['paidd', "const NODES = ['c', 'd']; set('paid')"],
  ['Paid', "set('paid'); switch (status) { case 'Paid': }"],
] as const)('%s is not produced by %s', ([text, source]) => {
  expect(textsOf(source).mayProduce(text)).toBe(false)
})

test('the name of a type is no test of a string', () => {
  expect([...textsOf("typeof id === 'number' && kind !== 'numbers'").tests.keys()]).toEqual(['numbers'])
})
