/** Text that looks like a citation stays text in every output, and real citations stay data. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { HistoryPage } from '../../../checkers/history/page/index.js'
import { parseTraceOfAny } from '../../../traces/index.js'
import { reportHeadline } from '../../../traces/report/headline.js'
import { reportOf } from '../../../traces/report/index.js'
import { filesIn, fileWith, folder, model, quickly } from '../run.js'

const MODEL = model('at-signs.ts')

async function counterexample(command: 'check' | 'exhaust', suite: string, property: string) {
  const cwd = folder()
  const runs = command === 'check' ? ['--runs', '20'] : []
  const { stdout } = await quickly([command, `${MODEL}/${suite}`, '--property', property, '--out', 'out', ...runs], {
    cwd,
  })
  const file = join(cwd, Object.keys(filesIn(cwd)).find((name) => /^out.*\.json$/.test(name))!)
  return { stdout, file, saved: JSON.parse(readFileSync(file, 'utf8')) }
}

const markedSteps = (stdout: string): string[] => [...stdout.matchAll(/^▸ +(\d+)/gm)].map(([, step]) => step!)

test.each(['check', 'exhaust'] as const)('%s of a protocol marks only the cited step', async (command) => {
  const { stdout, file, saved } = await counterexample(command, 'letters', 'explained')
  const sentence = 'job@2 was tagged @1 and sent to b@2.org at rate @2.'
  expect(saved.why).toEqual([sentence])
  expect(saved.explanation).toEqual([{ parts: ['job@2 was tagged ', { step: 1 }, ' and sent to b@2.org at rate @2.'] }])
  for (const text of [stdout, (await quickly(['replay', file])).stdout, (await quickly(['show', file])).stdout]) {
    expect(text).toContain('job@2 was tagged in step 1 and sent to b@2.org at rate @2.')
    expect(markedSteps(text)).toEqual(['1'])
  }
})

test('exports and pages keep values as text', async () => {
  const { file } = await counterexample('check', 'letters', 'explained')
  const exported = async (format: string) => (await quickly(['show', file, '--export', format])).stdout
  const markdown = await exported('markdown')
  expect(markdown).toContain('tag none→job@2')
  // The word joiner keeps GitHub from making a link or a mention.
  expect(markdown).toContain('job@2 was tagged in step 1 and sent to b@\u20602.org at rate @\u20602.')
  expect((await exported('svg')).match(/▸ \d+/g)).toEqual(['▸ 1'])
  const report = reportOf(parseTraceOfAny(readFileSync(file, 'utf8'), file))
  expect(reportHeadline(report)).toBe('job@2 was tagged and sent to b@2.org at rate @2')
})

test('a trace without structure keeps its marks', async () => {
  const { file, saved } = await counterexample('check', 'letters', 'explained')
  const why = ['job@2 was tagged (@1)', 'Last changed: mailer.tag @1.']
  writeFileSync(file, JSON.stringify({ ...saved, why, explanation: undefined }))
  const { stdout } = await quickly(['show', file])
  expect(stdout).toMatch(/^✗ VIOLATED: .*\n {2}job@2 was tagged \(step 1\)\n\n/)
  expect(markedSteps(stdout)).toEqual(['1'])
})

test.each([{}, { step: 0 }, { cause: 'x' }, 7])('a trace with the sentence part %j is refused', async (part) => {
  const { file, saved } = await counterexample('check', 'letters', 'explained')
  expect(() => parseTraceOfAny(JSON.stringify({ ...saved, explanation: [{ parts: [part] }] }), file)).toThrow(
    /explanation\[0\]\.parts\[0\]/,
  )
})

test.each(['check', 'exhaust'] as const)('%s of a machine renumbers no value', async (command) => {
  const { stdout, file, saved } = await counterexample(command, 'images', 'explained')
  const sentence = 'app@1 follows app@2, deployed in step 1 (step 1).'
  expect(saved.explanation).toEqual([{ parts: ['app@1 follows app@2, deployed ', { step: 1 }, ' (step 1).'] }])
  expect(stdout).toContain(sentence)
  expect((await quickly(['replay', file])).stdout).toContain(sentence)
})

test.each(['check', 'exhaust'] as const)('without explain, %s shows the values that were read', async (command) => {
  expect((await counterexample(command, 'letters', 'unexplained')).saved.why).toEqual([
    'mailer.tag = job@2 (since @1), mailer.to = b@2.org (since @3).',
  ])
  expect((await counterexample(command, 'images', 'unexplained')).saved.why).toEqual([
    'zone = north (from the start), image = app@1 (since @2).',
  ])
})

test('a history page links transactions and lines, and not values that resemble them', async () => {
  const transaction = (process: number, value: unknown) =>
    ['invoke', 'ok'].map((type) => JSON.stringify({ process, type, f: 'txn', value }))
  const key = 'T1 line 1'
  const events = [
    ...transaction(0, [['append', 'other', 1]]),
    ...transaction(1, [['append', key, 1]]),
    ...transaction(2, [['r', key, []]]),
    ...transaction(3, [['r', key, [1]]]),
  ]
  const page = join(folder(), 'page.html')
  await quickly(['history', fileWith(`${events.join('\n')}\n`, 'history.jsonl'), '--check', 'all', '--html', page])
  const data: HistoryPage = JSON.parse(/id="report">(.*?)<\/script>/s.exec(readFileSync(page, 'utf8'))![1]!)
  const { parts } = data.files[0]!
  expect(parts.length).toBeGreaterThan(0)
  for (const { why, whyParts, operations } of parts) {
    expect(why.join(' ')).toContain(`"${key}"`)
    const links = whyParts.flat().filter((part) => typeof part !== 'string')
    expect(links).toContainEqual({ text: 'T2', operation: 1 })
    expect([...operations, ...links.map(({ operation }) => operation)]).not.toContain(0)
  }
})

test('an audit phrases a cause in the terms of its promise', async () => {
  const { stdout } = await quickly(['audit', 'redis', fileWith('save ""\nappendonly no\n', 'redis.conf'), '--json'])
  expect(stdout).toContain('redis1 has neither snapshots nor an append-only file, and restarted empty @2.')
  expect(stdout).toContain('redis1 lost its disk, and restarted empty @2.')
})
