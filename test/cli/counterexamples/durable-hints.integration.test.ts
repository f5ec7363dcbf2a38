/** A hint that a field should be durable is given only if the suite passes with it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { projectWith } from '../check-projects.js'
import { quickly } from '../run.js'

/**
 * A worker starts a job, and finishes it on a timer. After a crash it has forgotten that it is busy, and starts the job again.
 * If it remembers, it never finishes, unless it sets its timer again on recovery.
 */
const worker = (progress: string, { resumes = false, polls = false } = {}): string => `
import { always, finallyHolds, suite, vocabulary } from 'faultline'
import { eventually } from 'faultline/properties'
import { Record } from 'immutable'
const { role, next, setTimer, protocol } = vocabulary()
const Worker = Record({ isBusy: false, starts: 0, isDone: false })
const worker = role({
  durable: ['starts', 'isDone'],
  init: () => next(Worker(), setTimer('start')),
  recover: (state) => next(state, setTimer(${resumes} && state.isBusy ? 'finish' : 'start')),
  timeout: {
    start(state) {
      if (state.isDone) return next(state)
      if (state.isBusy) return ${polls} ? next(state, setTimer('start')) : next(state)
      return next(state.merge({ isBusy: true, starts: state.starts + 1 }), setTimer('finish'))
    },
    finish: (state) => next(state.merge({ isBusy: false, isDone: true })),
  },
})
const jobs = protocol({
  name: 'jobs',
  roles: { worker },
  cluster: () => ({ worker: 1 }),
  configs: { default: {} },
  workload: () => [],
  faults: { crash: 1, restart: 1 },
})
const isDone = ({ nodes }) => nodes.worker[0].isDone
export const checks = suite(jobs, [always('it starts once', ({ nodes }) => nodes.worker[0].starts <= 1), ${progress}])
`

const HINT = 'If isBusy is durable in worker'
const FINALLY = "finallyHolds('it is done', isDone)"
const EVENTUALLY = "eventually('it ends', isDone, { fairness: { weak: ['timeout', 'restart'] } })"

/** A page holds its data compressed, or as JSON. */
function textOfPage(html: string): string {
  const packed = /id="report-gzip">([^<]*)/.exec(html)?.[1]
  return packed === undefined ? html : gunzipSync(Buffer.from(packed, 'base64')).toString()
}

test.each([
  ['a worker that stops, by a final state', worker(FINALLY), false],
  ['a worker that stops, by liveness', worker(EVENTUALLY), false],
  ['a worker that waits forever, by a final state', worker(FINALLY, { polls: true }), false],
  ['a worker that waits forever, by liveness', worker(EVENTUALLY, { polls: true }), false],
  ['a worker that resumes', worker(`${FINALLY}, ${EVENTUALLY}`, { resumes: true }), true],
  [
    'a suite that expects the worker to stop',
    worker(FINALLY.replace(')', ", { refuted: { default: 'known' } })")),
    true,
  ],
])('the report and the page on %s', async (_, source, hasHint) => {
  const cwd = projectWith({ 'model.ts': source })
  const { stdout, stderr } = await quickly('check model.ts --quick --no-database --html page.html', { cwd })
  expect(stdout, stderr).toContain('VIOLATED: it starts once')
  expect(stdout).not.toContain('Also violated')
  const texts = [flowed(stdout), textOfPage(readFileSync(join(cwd, 'page.html'), 'utf8'))]
  expect(texts.map((text) => text.includes(HINT))).toEqual([hasHint, hasHint])
})

test('a fenced sink is not told to keep the batch that it waits for', { tags: ['long'] }, async () => {
  const { stdout } = await quickly('check upsert-sink --config fenced --quick --no-database', { cwd: projectWith({}) })
  expect(flowed(stdout)).toMatch(/VIOLATED: a row never goes back.*crashes/)
  expect(stdout).not.toContain('Hint: If')
})
