/** Compares the semantics of timers and crashes with brute-force references, on small seeded programs. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { searchOf } from '../../explore/exhaustive/index.js'
import { drawValues } from '../../kernel/draws/index.js'
import type { AnyView } from '../../kernel/index.js'
import { always } from '../../properties/kinds/property.js'
import { fieldIn, observedValues, simulateSource } from '../test/simulation/inline-program.js'

/** A timer, and the timers that its callback sets. */
interface Timer {
  readonly name: string
  readonly delayMs: number
  readonly sets: readonly Timer[]
}

const TIMERS = `export function app({ config, show }) {
  show.log = ''
  const arm = ({ name, delayMs, sets }) => setTimeout(() => { show.log += name; sets.forEach(arm) }, delayMs)
  config.atStart.forEach(arm)
  return { poke() { show.log += '!'; config.onPoke.forEach(arm) } }
}`

interface TimerProgram {
  readonly atStart: readonly Timer[]
  readonly onPoke: readonly Timer[]
}

function timerPrograms(count: number): TimerProgram[] {
  const plans = fc.array(fc.record({ delayMs: fc.integer({ min: 1, max: 4 }), parent: fc.nat(5) }), {
    minLength: 3,
    maxLength: 5,
  })
  return drawValues(plans, { seed: 1, count: count }).map((plan) => {
    // Parents 0 and 1 are the start and the operation; the others are earlier timers.
    const childrenOf = (parent: number): Timer[] =>
      plan.flatMap((each, i) =>
        each.parent % (i + 2) === parent ? [{ name: 'abcde'[i]!, delayMs: each.delayMs, sets: childrenOf(i + 2) }] : [],
      )
    return { atStart: childrenOf(0), onPoke: childrenOf(1) }
  })
}

/**
 * Runs the program at every whole millisecond up to `endMs`. The event loop may stall for any time; when it runs, it takes
 * the operation or the timer with the earliest deadline, if that has passed.
 */
function referenceLogs({ atStart, onPoke }: TimerProgram, endMs: number): string[] {
  const logs = new Set<string>()
  const seen = new Set<string>()
  const armed = (timers: readonly Timer[], now: number) => timers.map((timer) => ({ timer, due: now + timer.delayMs }))
  const visit = (now: number, log: string, pending: ReturnType<typeof armed>): void => {
    const key = `${now} ${log} ${pending.map(({ due }) => due)}`
    if (seen.has(key)) return
    seen.add(key)
    logs.add(log)
    if (now < endMs) visit(now + 1, log, pending)
    if (!log.includes('!')) visit(now, `${log}!`, [...pending, ...armed(onPoke, now)])
    const [first] = pending.toSorted((a, b) => a.due - b.due)
    if (first !== undefined && first.due <= now)
      visit(now, log + first.timer.name, [...pending.filter((each) => each !== first), ...armed(first.timer.sets, now)])
  }
  visit(0, '', armed(atStart, 0))
  return [...logs].sort()
}

/** One protocol with a configuration for each program, to bundle only once. */
function observeEach(
  source: string,
  programs: readonly object[],
  options: Parameters<typeof simulateSource>[1],
  observe: (view: AnyView) => unknown,
) {
  const protocol = simulateSource(source, { ...options, config: programs[0]! })
  return programs.map((config) =>
    observedValues({ ...protocol, definition: { ...protocol.definition, configs: { config } } }, observe),
  )
}

const POKED = { cluster: { app: 1 }, workload: [[{ f: 'poke' }]] }
const logIn = (view: AnyView) => fieldIn(view, 'app').log

test('without a clock, timers fire in exactly the orders that some timing allows', () => {
  const programs = timerPrograms(40)
  // Five timers of at most 4 ms, each armed at most 4 ms late.
  expect(observeEach(TIMERS, programs, POKED, logIn)).toEqual(programs.map((program) => referenceLogs(program, 40)))
})

test('with a clock, timers fire in exactly the orders that fit into the horizon', () => {
  const programs = timerPrograms(20)
  const found = observeEach(TIMERS, programs, { ...POKED, clock: { horizon: 5, tickMs: 1 } }, logIn)
  expect(found).toEqual(programs.map((program) => referenceLogs(program, 5)))
})

const EFFECTS = `export const peer = ({ disk }) => ({ note: (i) => void (disk[i] = true) })
export const app = ({ config, disk, send }) => ({
  run() { config.statements.forEach((statement, i) => statement === 'write' ? (disk[i] = true) : send('peer', 'note', i)) }
})`

test('a crash leaves exactly the prefixes of a step that do not split consecutive writes', () => {
  const lists = fc.array(fc.constantFrom('write', 'send'), { minLength: 1, maxLength: 4 })
  const programs = drawValues(lists, { seed: 1, count: 20 }).map((statements) => ({ statements }))
  const afterCrash = (view: AnyView) => {
    if (view.isUp('app') || view.inFlight.length > 0) return undefined
    const done = ['app', 'peer'].flatMap((node) => Object.keys(fieldIn(view, node, 'disk')))
    return `${done.sort()}${view.history.some(({ type }) => type === 'ok') ? ' ok' : ''}`
  }
  const options = { cluster: { app: 1, peer: 1 }, services: ['peer'], workload: [[{ f: 'run' }]], faults: { crash: 1 } }
  const expected = programs.map(({ statements }) => {
    const prefix = (length: number) => `${[...statements.keys()].slice(0, length)}`
    const cuts = [...statements.keys(), statements.length].filter(
      (at) => statements[at - 1] !== 'write' || statements[at] !== 'write',
    )
    return [...cuts.map(prefix), `${prefix(statements.length)} ok`].sort()
  })
  expect(observeEach(EFFECTS, programs, options, afterCrash)).toEqual(expected)
})

/** Each job has two effects, with a write first, so that the job can be absent, half done or done. */
const JOBS = `export function peer({ config, disk, send }) {
  if (config.source !== 'client') for (const job of config.jobs) send('app', 'run', job)
  return { note: (job) => void (disk[job] = true) }
}
export const app = ({ disk, send }) => ({ run(job) { disk[job] = true; send('peer', 'note', job) } })`

interface JobProgram {
  readonly source: 'client' | 'unordered' | 'fifo'
  readonly jobs: readonly number[]
}

/**
 * The final progress of each job, on a node whose inputs arrive in a buffer before it handles them. A crash empties the
 * buffer. A client submits its next job once the previous one has ended, and the node is up.
 */
function referenceProgress({ source, jobs }: JobProgram, crashes: number): string[] {
  const outcomes = new Set<string>()
  const visit = (waiting: readonly number[], buffer: readonly number[], progress: readonly number[], left: number) => {
    if (waiting.length + buffer.length === 0) outcomes.add(progress.join(''))
    if (left > 0) visit(waiting, [], progress, left - 1)
    const arrivals =
      source === 'unordered' ? waiting : source === 'fifo' || buffer.length === 0 ? waiting.slice(0, 1) : []
    for (const job of arrivals)
      visit(
        waiting.filter((other) => other !== job),
        [...buffer, job],
        progress,
        left,
      )
    const [job] = buffer
    if (job !== undefined)
      visit(waiting, progress[job] === 1 ? buffer.slice(1) : buffer, progress.with(job, progress[job]! + 1), left)
  }
  visit(
    jobs,
    [],
    jobs.map(() => 0),
    crashes,
  )
  return [...outcomes].sort()
}

test.each([
  ['client', 1],
  ['client', 2],
  ['unordered', 1],
  ['fifo', 1],
] as const)('crashes lose exactly the inputs that a node can have received: %s, %i', (source, crash) => {
  const config: JobProgram = { source, jobs: [0, 1, 2] }
  const protocol = simulateSource(JOBS, {
    config,
    cluster: { app: 1, peer: 1 },
    services: ['peer'],
    workload: source === 'client' ? [config.jobs.map((value) => ({ f: 'run', value }))] : [],
    faults: { crash, restart: crash },
    ...(source === 'fifo' && { network: { order: 'fifo' } }),
  })
  const finalProgress = (view: AnyView) => {
    const isBusy = (view.stateOf('app') as { partsLeft: number }).partsLeft > 0 || view.inFlight.length > 0
    if (isBusy || !view.isUp('app') || (source === 'client' && view.history.length < 6)) return undefined
    const effectsOf = (job: number) => ['app', 'peer'].filter((node) => job in fieldIn(view, node, 'disk')).length
    return config.jobs.map(effectsOf).join('')
  }
  const expected = referenceProgress(config, crash)
  expect(observedValues(protocol, finalProgress)).toEqual(expected)
  const searched = new Set<string | undefined>([undefined])
  const collect = always<AnyView>('collect', (view) => searched.add(finalProgress(view)).size > 0)
  searchOf(protocol, [collect]).run(() => undefined)
  expect(searched).toEqual(new Set([undefined, ...expected]))
})
