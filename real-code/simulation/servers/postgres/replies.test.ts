import { expect, test } from 'vitest'
import { ASSUMPTIONS } from './assumptions.js'
import { unsupported } from './features.js'
import { showStatement } from './replies.js'

const show = (sql: string): string => showStatement(sql, [Buffer.from('ann')])

test.each([
  `'{"to":"ann"}'`,
  `'costs $1'`,
  `'it''s "x" for $1'`,
  `E'it\\'s "x" for $1'`,
  `'two  spaces'`,
  `'a\n-- b\nc'`,
  '$$"x"  for $1$$',
  `$tag$it's "x" for $1$tag$`,
])('the constant %s is shown as it was sent', (constant) => {
  expect(show(`select ${constant}, "name" from t where who = $1`)).toBe(
    `select ${constant}, name from t where who = 'ann'`,
  )
})

test('a quote in a comment or a name starts no constant, and a name is no parameter', () => {
  expect(show(`-- it's first\nselect "o'clock", /* isn't $1 */ a$1, "$1", $1 -- it's last\n  from "t"`)).toBe(
    `select "o'clock", /* isn't $1 */ a$1, "$1", 'ann' from t`,
  )
})

test('a parameter keeps its white space', () => {
  expect(showStatement('select $1', [Buffer.from(' a  b\n')])).toBe("select ' a  b\\n'")
})

test('a block of code is put on one line', () => {
  expect(show('do $$\nbegin\n  -- a comment\n  perform 1;\nend $$')).toBe('do $$ begin perform 1; end $$')
})

test('a statement that is cut keeps its constants, and is followed by its parameters', () => {
  expect(show(`select 'a  "b"', $1, ${'1 + '.repeat(60)}1`)).toMatch(/^select 'a {2}"b"', \$1, 1 \+.*… with 'ann'$/)
})

test.each([
  ['select $1', '007', "select '007'"],
  ['select $1', '-0', "select '-0'"],
  ['select $1', '0.5', 'select 0.5'],
  ['select $1', '-1', 'select -1'],
  ['select 3 -$1', '-1', 'select 3 -(-1)'],
  ['select $1::text', '-1', 'select (-1)::text'],
])('%s with %s keeps its meaning', (sql, value, shown) => {
  expect(showStatement(sql, [Buffer.from(value)])).toBe(shown)
})

test('a block of code keeps its constants, and loses a comment at the end of a line', () => {
  expect(show("do $$ begin -- why\n perform 'a  b', $x$c  d$x$; end $$")).toBe(
    "do $$ begin perform 'a  b', $x$c  d$x$; end $$",
  )
})

test('notes and refusals keep constants, and do not join a comment to the next line', () => {
  const sql = "update t -- why\n  set s = 'a  b\nc'"
  const quoted = "update t set s = 'a  b\\nc'"
  expect(ASSUMPTIONS.severalRows(sql)).toContain(quoted)
  expect(ASSUMPTIONS.lockAfterSnapshot(sql, 'lock')).toContain(quoted)
  expect(unsupported('it', 'no', sql).message).toContain(quoted)
})
