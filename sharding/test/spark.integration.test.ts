/** Tests how `faultline spark` handles a missing or failing Spark. test/package/spark.ts runs the real one. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder } from '../../test/cli/run.js'

/** An environment whose `spark-submit` is this Node script. It has `output`, the path of the driver's records. */
function fakeSpark(script: string): Record<string, string> {
  const home = folder()
  mkdirSync(join(home, 'bin'))
  const prelude = "const fs = require('fs'), { output } = JSON.parse(fs.readFileSync(process.argv.at(-1)))"
  for (const name of ['spark-submit', 'java'])
    writeFileSync(join(home, 'bin', name), `#!${process.execPath}\n${prelude}\n${script}`, { mode: 0o755 })
  return { SPARK_HOME: home, JAVA_HOME: home, PYSPARK_PYTHON: process.execPath }
}

test.each([
  ['Spark', { SPARK_HOME: '', PATH: '' }, '', /expected spark-submit on PATH.*pip install pyspark/],
  ['Java', { JAVA_HOME: '', PATH: '' }, '', /expected java on PATH.*Java 25/],
  ['Python', { PYSPARK_PYTHON: 'no-such-python' }, '', /expected no-such-python.*PYSPARK_PYTHON/],
  [
    'the name of a property',
    {},
    '--conf hunter2',
    /^error: expected each --conf to be spark.name=value, such as \S+\n$/,
  ],
])('says that %s is missing', async (_, env, flags, message) => {
  const ended = await faultline(`spark history rows ${flags}`, { env: { ...fakeSpark(''), ...env } })
  expect(ended).toMatchObject({ code: 254, stdout: '', stderr: expect.stringMatching(message) })
})

test('a misplaced property is not quoted', async () => {
  const { code, stderr } = await faultline('spark --conf=spark.a=hunter2 --verbose check')
  expect([code, stderr]).toEqual([254, expect.stringContaining("unknown option '--conf=spark.a=")])
  expect(stderr).not.toContain('hunter2')
})

const PLAN = '{"type":"plan","rows":1,"clientRows":1,"notes":[]}\\n'
const KEY = '{"type":"key","key":"1","rows":1,"result":{"verdict":"valid","operations":1}}\\n'

test.each([
  ['are complete', `${PLAN}${KEY}{"type":"end","records":2}`, 0],
  ['are truncated', `${PLAN}${KEY}{"type":"en`, 254],
  ['lack a line', `${PLAN}${KEY}{"type":"end","records":3}`, 254],
])('passes only with all records: they %s', async (_, records, code) => {
  const ended = await faultline('spark history rows', { env: fakeSpark(`fs.writeFileSync(output, '${records}')`) })
  expect(ended.code, ended.stderr).toBe(code)
  expect(code === 0 ? ended.stdout : ended.stderr).toContain(code === 0 ? 'the only key is' : 'there is no verdict')
})

test('passes arguments without a shell, and hides secrets in the log that it quotes', async () => {
  const env = fakeSpark("console.log(process.argv.join(' ')); console.error('bad login swordfish'); process.exit(9)")
  const flags = ['--conf', 'spark.a.secret=hunter2', '--master', 'local[$(echo 1); *]', '--verbose']
  const { code, stdout, stderr } = await faultline(['spark', 'history', 's3a://me:swordfish@bucket/a', ...flags], {
    env,
  })
  expect({ code, stdout }).toEqual({ code: 254, stdout: '' })
  expect(stderr).toMatch(
    /Spark ended \(exit code 9\).*\n[\s\S]*--master local\[\$\(echo 1\); \*\] .*spark.a.secret=\*\*\*/,
  )
  expect(stderr).not.toMatch(/hunter2|swordfish/)
})
