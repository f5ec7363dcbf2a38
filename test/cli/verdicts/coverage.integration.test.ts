/** Every report states what its runs covered and what they left out. A check that covers nothing is not valid. */
import { expect, test } from 'vitest'
import { targetOf } from '../contract.js'
import { expectRefused, model, quickly } from '../run.js'

const MODELS = ['--model-file', model('coverage.ts')]
const few = [...MODELS, '--runs', '1200', '--workers', '1', '--scheduler', 'uniform']
const check = (name: string, ...flags: string[]) => quickly(['check', name, ...few, ...flags])

const PARTLY = `\
  states     376 distinct; of single nodes: a 5, b 5
  handlers   5 of 8 ran; never: a.timeout.patience, b.receive.stop, b.recover
  messages   2 of 3 types arrived; never sent: stop
  faults     loss in 494, duplication in 430 of 1,200 runs
  runs       1,200 became quiescent; 9,222 steps
  not tried  more than loss ≤ 1 (spent in 494), duplication ≤ 1 (spent in 430) of 1,200 runs
  sometimes  1 of 2 reached; never: 'it ends'
`

test('the report states the effort and unused handlers; --verbose adds the rest, --quiet keeps the effort', async () => {
  // A report in which nothing has passed leaves the effort out.
  const holding = ['--property', 'all pings are answered', '--property', 'it ends']
  const [passing, verbose, quiet] = await Promise.all([
    check('partly', ...holding),
    check('partly', '--verbose'),
    check('partly', ...holding, '--quiet'),
  ])
  for (const { stdout } of [passing, quiet]) {
    expect(stdout).toContain('Checked      1,200 runs (seed 1, scheduler uniform)')
    expect(stdout.replace(/\s+/g, ' ')).toContain(
      'at most 1 lost message and 1 duplicated message, and any number of timeouts ',
    )
  }
  expect(passing.stdout).toContain(' Never ran: a.timeout.patience, b.receive.stop, b.recover\n')
  expect(verbose.stdout).toContain(PARTLY)
  expect(quiet.stdout).not.toMatch(/Never ran|Not checked/)
})

test('the JSON has the same coverage, and lists what never occurred', async () => {
  const { coverage, scheduler } = targetOf(await check('partly', '--json'))
  expect(scheduler).toBe('uniform')
  expect(coverage).toMatchObject({
    runs: 1200,
    states: { distinct: 376, estimate: false },
    localStates: { a: { distinct: 5, estimate: false }, b: { distinct: 5, estimate: false } },
    handlersNever: ['a.timeout.patience', 'b.receive.stop', 'b.recover'],
    messagesNeverSent: ['stop'],
    messagesNeverDelivered: ['stop'],
    budgetsNever: ['timeout'],
    ends: { rest: 1200, stuck: 0, faultsLeft: 0, depth: 0 },
  })
  expect(coverage!.handlers['b.receive.ping']).toMatchObject({ events: expect.any(Number), inputs: { distinct: 12 } })
  expect(coverage!.budgets.loss).toEqual({ limit: 1, runs: 494, events: 494, most: 1, spent: 494 })
  expect(coverage!.budgets.timeout).toEqual({ limit: null, runs: 0, events: 0, most: 0, spent: 0 })
})

test('exact and estimated coverage are independent of the number of workers', async () => {
  // Three batches, so that workers can finish out of order and the third batch receives the first one's results.
  const args = ['check', 'quorum-store', '--runs', '1100', '--property', 'a version names one value', '--workers']
  const [one, three, text] = await Promise.all([
    quickly([...args, '1', '--json']),
    quickly([...args, '3', '--json']),
    quickly([...args, '2', '--verbose']),
  ])
  const [first, second] = [one, three].map((ended) => targetOf(ended).coverage)
  expect(first).toMatchObject({
    states: { estimate: true, errorPercent: 3 },
    localStates: { replica: { estimate: false } },
  })
  expect(second).toEqual(first)
  expect(text.stdout).toMatch(/states {5}about [\d,]+ distinct; of single nodes: replica \d+ \(estimates within 3%\)/)
})

test('a protocol without steps is unknown, and so is a property that reads no state', async () => {
  const [lifeless, blind] = await Promise.all([check('lifeless'), check('blind')])
  expect([lifeless.code, blind.code]).toEqual([2, 2])
  expect(lifeless.stdout).toContain('unknown: vacuous: no run took a step, since nothing can happen at the start')
  expect(lifeless.stdout).toContain('Never ran: a.invoke.go, a.receive.pong, b.receive.ping')
  expect(lifeless.stdout).toContain('fault loss cannot occur: no message is sent')
  expect(blind.stdout).toContain('unknown: vacuous: it reads no part of the state')
  expect(blind.stdout).not.toContain('Never ran')
})

test('zero budgets are accepted and reported as no faults', async () => {
  const none = await quickly([
    'check',
    'ping',
    ...['--model-file', model('ping.ts'), '--runs', '100', '--faults', '{"loss":0}'],
  ])
  expect(none.code).toBe(0)
  expect(none.stdout).toMatch(/^Scope .*; no faults$/m)
  expect(none.stdout).toContain('Not checked  crashes, lost messages')
})

test('rejects a fractional budget, a workload for a missing node, and a role without nodes', async () => {
  await Promise.all([
    expectRefused(
      ['check', 'partly', ...few, '--faults', '{"loss":0.5}'],
      /expected the budget of loss to be a whole number or Infinity, got 0\.5/,
    ),
    expectRefused(
      ['check', 'nowhere', ...few],
      /nowhere: expected operation client1#1 \(go\) to name nodes that accept it, got c/,
    ),
    expectRefused(
      ['check', 'alone', ...few],
      /alone: a\.invoke\.go: expected to send to a node of the cluster, got b \(.*ping\.ts:\d+\)\n[\s\S]*1 {2}client1 invokes go at a/,
    ),
  ])
})
