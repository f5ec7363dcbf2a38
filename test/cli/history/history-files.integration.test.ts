/** How `history` resolves paths to files, and how one unreadable file affects the others. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { contract } from '../contract.js'
import { expectRefused, filesIn, folder, quickly } from '../run.js'

const event = (process: number, type: string, f: string, value: number | null) =>
  `${JSON.stringify({ process, type, f, value })}\n`
const found = (value: number) =>
  event(0, 'invoke', 'write', 1) +
  event(0, 'ok', 'write', 1) +
  event(1, 'invoke', 'read', null) +
  event(1, 'ok', 'read', value)
const EDN = ['write', 'read']
  .flatMap((f) => ['invoke', 'ok'].map((type) => `{:process 0, :type :${type}, :f :${f}, :value 1}\n`))
  .join('')

function folderWith(files: Readonly<Record<string, string | Uint8Array>>): string {
  const cwd = folder()
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(join(cwd, name, '..'), { recursive: true })
    writeFileSync(join(cwd, name), content)
  }
  return cwd
}

interface Judged {
  readonly verdict: string
  readonly files: readonly { readonly file: string; readonly verdict: string; readonly error?: string }[]
}

test('an unreadable file does not affect the other verdicts, in text, JSON or HTML', async () => {
  const cwd = folderWith({ 'good.jsonl': found(1), 'empty.log': '', 'bad.jsonl': found(2) })
  const files = 'history good.jsonl empty.log missing.log bad.jsonl'
  const [text, json] = await Promise.all([
    quickly(`${files} --quiet`, { cwd }),
    quickly(`${files} --json --html page.html`, { cwd }),
  ])
  expect(text.code).toBe(254)
  expect(text.stdout.replace(/ {2}\d+ op.*/g, '')).toBe(
    '✓ good.jsonl  linearizable\n? empty.log  not judged\n? missing.log  not judged\n✗ bad.jsonl  not linearizable\n',
  )
  const errors = [
    'empty.log:1:1: expected a history, got an empty text',
    'expected a readable file, got missing.log: there is no such file',
  ]
  expect(text.stderr).toBe(errors.map((error) => `error: ${error}\n`).join(''))
  expect(json.code).toBe(254)
  expect(contract<Judged>(json, 'history')).toMatchObject({
    verdict: 'invalid',
    files: [
      { file: 'good.jsonl', verdict: 'valid' },
      { file: 'empty.log', verdict: 'unknown', error: errors[0], reason: errors[0] },
      { file: 'missing.log', verdict: 'unknown', error: errors[1] },
      { file: 'bad.jsonl', verdict: 'invalid' },
    ],
  })
  expect(readFileSync(join(cwd, 'page.html'), 'utf8')).toContain('4 histories: invalid')
})

test('cores of histories with the same name stay separate across commands', async () => {
  const cwd = folderWith({ 'run.jsonl': found(2), 'a/run.jsonl': found(3), 'b/run.jsonl': found(4) })
  for (const file of ['a/run.jsonl', 'b/run.jsonl', 'run.jsonl', 'a/run.jsonl', 'faultline-traces/run-core.jsonl'])
    await quickly(['history', file], { cwd })
  const parts = filesIn(join(cwd, 'faultline-traces'))
  expect(Object.keys(parts)).toEqual(['run-core-2.jsonl', 'run-core-3.jsonl', 'run-core.jsonl'])
  expect(Object.values(parts).map((part) => /read","value":(\d)/.exec(part)?.[1])).toEqual(['4', '2', '3'])
  writeFileSync(join(cwd, 'a', 'run.jsonl'), found(5))
  const again = await quickly('history a/run.jsonl', { cwd })
  expect(again.stdout).toContain('written: faultline-traces/run-core.jsonl')
})

test('reads and names the most informative history in a Jepsen store', async () => {
  const cwd = folderWith({
    'store/run/history.txt': found(1),
    'store/run/history.edn.gz': gzipSync(EDN),
    'store/run/history.edn': '',
    'store/run/results.edn': '{:valid? true}',
  })
  const ended = await quickly('history store/run', { cwd })
  expect(ended.code).toBe(0)
  expect(ended.stdout).toContain('note: read from store/run/history.edn.gz, not history.txt')
  await expectRefused('history store/run/results.edn', /the history is store\/run\/history\.edn\.gz/, { cwd })
  await expectRefused('history store', /the folder contains none of these; name a folder in it, such as store\/run/, {
    cwd,
  })
  symlinkSync('run', join(cwd, 'store', 'latest'))
  expect((await quickly('history store', { cwd })).stderr).toContain('such as store/latest')
})

test('reads gzip transparently, and rejects other archives with the command that unpacks them', async () => {
  const whole = gzipSync(found(1))
  const cwd = folderWith({
    'run.jsonl.gz': whole,
    'rotated.log': Buffer.concat([gzipSync(found(1).slice(0, 90)), gzipSync(found(1).slice(90))]),
    'cut.gz': gzipSync(
      Array.from({ length: 3000 }, (_, i) => event(0, i % 2 ? 'ok' : 'invoke', 'write', i >> 1)).join(''),
    ).subarray(0, -999),
    'run.xz': Uint8Array.of(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0, 0, 4),
    'bomb.gz': gzipSync(Buffer.alloc(2 ** 27, event(0, 'invoke', 'write', 1))),
  })
  const [good, rotated] = await Promise.all(
    ['run.jsonl.gz', 'rotated.log'].map((name) => quickly(`history ${name}`, { cwd })),
  )
  expect([good!.code, rotated!.code]).toEqual([0, 0])
  await expectRefused(
    'history cut.gz',
    /expected a complete gzip file, got cut\.gz: it is cut off; `gzip -dc cut\.gz/,
    { cwd },
  )
  await expectRefused('history run.xz', /got run\.xz, which is in xz format: unpack it first \(xz -dk run\.xz\)/, {
    cwd,
  })
  await expectRefused('history bomb.gz', /decompress it first \(gunzip -k bomb\.gz\)/, { cwd })
})

/** Big-endian records, as Cobra logs them. */
function session(...records: readonly (readonly [type: string, ...numbers: readonly number[]])[]): Uint8Array {
  return Buffer.concat(
    records.map(([type, ...numbers]) => {
      const record = Buffer.alloc(1 + 8 * numbers.length, type)
      for (const [i, number] of numbers.entries()) record.writeBigInt64BE(BigInt(number), 1 + 8 * i)
      return record
    }),
  )
}

test("Cobra's logs form one history, even if they are named individually", async () => {
  const cwd = folderWith({
    'T0.log': session(['S', 1], ['W', 7, 100, 1], ['C', 1]),
    'T1.log': session(['S', 2], ['R', 1, 7, 100, 1], ['C', 2]),
    'run.jsonl': found(1),
  })
  const check = '--check serializable'
  const [apart, folderOf, alone] = await Promise.all([
    quickly(`history T1.log run.jsonl T0.log --json`, { cwd }),
    quickly(`history . ${check}`, { cwd }),
    quickly(`history T0.log ${check}`, { cwd }),
  ])
  const { files } = contract<Judged>(apart, 'history')
  expect(files).toMatchObject([
    { file: '.', verdict: 'valid', notes: ['T1.log and T0.log are the sessions of one history'] },
    { file: 'run.jsonl', verdict: 'valid' },
  ])
  expect(folderOf.stdout).toContain('serializable  2 transactions')
  expect(alone.stdout).toContain('note: this is one of 2 sessions of a history')
})

test("an anomaly's count follows its description, however that wraps", async () => {
  const update = (process: number) =>
    `{:process ${process}, :type :ok, :f :txn, :value [[:r ${process % 2} nil] [:w ${process % 2} ${process}]]}\n`
  const cwd = folderWith({
    'run.edn': `${[0, 1, 2, 3].map(update).join('')}{:process 4, :type :ok, :f :txn, :value [[:r 7 9]]}\n`,
  })
  const { stdout } = await quickly('history run.edn', { cwd })
  expect(stdout.replace(/\s+/g, ' ')).toContain('having seen the others. Found 2 times; one of them: 1.')
})
