/** Logs as files: the example of the manual, their encodings and damage, and the command line, the library and Vitest. */
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { logFormat } from '../../../index.js'
import { blocks, REPOSITORY, read } from '../../../test/cli/docs-project.js'
import { faultline, fileWith, folder } from '../../../test/cli/run.js'
import { conform } from '../../api/conform.js'
import { RECORDS_MAX } from '../../logs/records.js'
import { expectConformance } from '../../vitest/index.js'
import { relaySuite } from './models.js'

const format = logFormat(relaySuite, { line: ({ note: _, ...line }) => line })
const write = (serial: number, more = {}): string =>
  JSON.stringify({ node: 'front', operation: { f: 'write', value: serial }, state: { serial }, ...more })
const logWith = (text: string): string => fileWith(text, 'log.jsonl')

test('the example prints what the manual shows, and its repaired program conforms', async () => {
  const [page, cwd] = ['docs/real-code/logs.md', folder()]
  cpSync(join(REPOSITORY, 'examples/logs'), cwd, { recursive: true })
  const program = (...flags: string[]) => execFileSync('python3', ['tickets.py', ...flags], { cwd, encoding: 'utf8' })
  expect(program()).toBe(read('examples/logs/tickets.jsonl'))
  expect(read('examples/logs/mapping.ts')).toContain(blocks(page, 'typescript')[0])
  const { code, stdout } = await faultline('conform mapping.ts tickets.jsonl --html refusal.html', { cwd })
  expect(code).toBe(1)
  for (const excerpt of blocks(page, 'text')[0]!.split('\n…\n')) expect(stdout).toContain(excerpt)
  expect(readFileSync(join(cwd, 'refusal.html'), 'utf8')).toContain('sent.message.ticket')
  writeFileSync(join(cwd, 'fixed.jsonl'), program('--fixed'))
  const fixed = await faultline('conform mapping.ts fixed.jsonl --json', { cwd })
  expect([fixed.code, JSON.parse(fixed.stdout).verdict]).toEqual([0, 'valid'])
})

test('reads blank lines, CRLF, a byte order mark and gzip, and counts lines as an editor does', async () => {
  const text = `\uFEFF${write(1)}\r\n\r\n${write(2)}\r\n${write(4)}\r\n`
  const packed = join(folder(), 'log.jsonl.gz')
  writeFileSync(packed, gzipSync(text))
  for (const file of [logWith(text), packed])
    expect(await conform(format, file)).toMatchObject({ matched: 2, stuck: { line: 4 } })
})

test('names a last line that was cut off, and refuses any other damage with its number', async () => {
  const cut = write(3).slice(0, 30)
  expect(await conform(format, logWith(`${write(1)}\n${write(2)}\n${cut}`))).toMatchObject({
    verdict: 'valid',
    cutOff: [expect.stringMatching(/log.jsonl:3$/)],
  })
  for (const end of [`${cut}\n${write(2)}\n`, `${cut}${write(2)}`])
    await expect(conform(format, logWith(`${write(1)}\n${end}`))).rejects.toThrow(/log.jsonl:2: .*damaged/)
})

test('refuses a log beyond its limit before it parses any line', () =>
  expect(conform(format, logWith('x\n'.repeat(RECORDS_MAX + 1)))).rejects.toThrow(
    /:500001: expected a log of at most 500,000 records/,
  ))

test('masks the secrets of a log', async () => {
  const password = ['hunter2', 'Zq81x', 'kkLm'].join('-')
  const log = logWith(
    `${write(1, { note: { password } })}\n${write(3, { operation: { f: 'write', value: password } })}\n`,
  )
  expect(JSON.stringify(await conform(format, log))).not.toContain(password)
  await expect(expectConformance(format, log)).rejects.toThrow(/^(?![\s\S]*hunter2)[\s\S]*DOES NOT CONFORM/)
})

test('in Vitest, only a log that conforms passes', async () => {
  await expectConformance(format, logWith(`${write(1)}\n${write(2)}\n`))
  await expect(expectConformance(format, logWith('\n'))).rejects.toThrow(/UNKNOWN/)
})
