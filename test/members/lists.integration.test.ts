/** Compares searches that spread Lists over their elements with searches that store them whole. */
import { List, Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import type { MachineRowModel } from '../../explore/engine/machine-rows.js'
import type { EncodingOptions } from '../../explore/exhaustive/explicit/encoding.js'
import type { ModelCheckerOptions } from '../../explore/exhaustive/explicit/model-checker.js'
import { type Checkpoint, searchOf } from '../../explore/exhaustive/index.js'
import { resolveWarnings } from '../../kernel/guards/index.js'
import { anyValue, choose, each, variables } from '../../kernel/machine/index.js'
import { suiteOf } from '../../properties/internal.js'
import { always, everyStep, leadsTo, machineSuite } from '../../properties/kinds/index.js'
import { createSearchWorkers } from '../../runner/search/threads.js'
import { comparableResult, copyCheckpoint } from '../searches/checkpoints.js'

const NODES = ['a', 'b']
const Job = Record({ by: 'a' })
type Job = ReturnType<typeof Job>
type Queue = List<Job>

interface State {
  readonly queue: Queue
  readonly links: { get(node: string): Queue; set(node: string, value: Queue): State['links'] }
  readonly x: unknown
}
type Step = (state: State, job: Job) => object | false

const { machine, forSome } = variables(() => ({
  queue: anyValue<Queue>(),
  links: each(NODES, anyValue<Queue>()),
  x: anyValue<unknown>(),
}))

const push: Step = ({ queue }, job) => ({ queue: queue.push(job) })
const shift: Step = ({ queue }) => ({ queue: queue.shift() })

const STEPS: Readonly<{ [name: string]: Step }> = {
  shift,
  pop: ({ queue }) => ({ queue: queue.pop(), x: queue.last(null) }),
  rotate: ({ queue }, job) => ({ queue: queue.push(queue.first(job), job).rest() }),
  slice: ({ queue }, job) => ({
    queue: queue
      .push(job, Job())
      .slice(choose('begin', [-9, -2, 0, 1, 4]), choose('end', [undefined, -3, -1, 0, 2, 9])),
  }),
  'take and skip': ({ queue }, job) => ({ queue: queue.skip(2).push(job).takeLast(3).butLast(), x: queue.take(1) }),
  get: ({ queue }) => ({ x: queue.shift().get(choose('index', [-9, -2, 0, 1, 1.5, 9]), null) }),
  'edit inside': ({ queue }, job) => ({
    queue: queue
      .set(1, job)
      .set(0, job)
      .delete(choose('index', [0, 1, 2])),
  }),
  'other methods': ({ queue }, job) => ({ queue: queue.shift().unshift(job).concat(queue.take(1)).reverse() }),
  identity: ({ queue }, job) => ({
    x: List([queue.push(), queue.slice(-9), queue.set(0, queue.first(job)), queue.shift().push(job)]).map(
      (other) => other === queue,
    ),
  }),
  'keep and restore': ({ queue, x }) => ({
    x: Set([List([queue.shift()])]),
    queue: Set.isSet(x) ? (x.first() as List<Queue>).first() : queue,
  }),
  'move between variables': ({ queue, links }, { by }) => ({
    queue: links.get(by),
    links: links.set(by, queue.rest()),
  }),
  'read what was written': ({ links }, job) => {
    const once = links.set(job.by, links.get(job.by).push(job, job).shift())
    const twice = once.set(job.by, once.get(job.by).push(job))
    return { links: choose('twice', [false, true]) ? twice : once, x: once.get(job.by) === links.get(job.by) }
  },
}

interface Design {
  readonly steps: readonly Step[]
  readonly sizeMax: number
  readonly isSymmetric?: boolean
}

function search({ steps, sizeMax, isSymmetric }: Design, storage: EncodingOptions, options: ModelCheckerOptions) {
  const actions = steps.map((step, i) => [`Step${i}`, forSome(NODES, (by) => (state) => step(state, Job({ by })))])
  const queues = machine({
    name: 'queues',
    configs: { only: {} },
    init: () => ({ queue: isSymmetric ? List() : List([Job()]), links: List(), x: null }),
    constraint:
      () =>
      ({ queue, links }) =>
        queue.size <= sizeMax && NODES.every((node) => links.get(node).size <= sizeMax),
    actions: () => Object.fromEntries(actions),
    ...(isSymmetric && { symmetric: () => [NODES] }),
  })
  const isFull = ({ queue }: State): boolean => queue.size === sizeMax
  const others = [
    everyStep<State>('identical if equal', (a, b) => (a.queue === b.queue) === a.queue.equals(b.queue)),
    leadsTo<State>('drains', isFull, ({ queue }) => queue.isEmpty(), { fairness: { weak: ['Step1'] } }),
  ]
  const { protocol, properties } = suiteOf(
    machineSuite(queues, [
      always('the ends differ', (state) => !isFull(state) || !state.queue.first()!.equals(state.queue.last())),
      always('bounded', ({ queue }) => queue.size < 99),
      ...(isSymmetric || sizeMax > 4 ? [] : others),
    ]),
  )
  const running = searchOf(protocol, properties, { untilDecided: true, storage, ...options })
  const { handlerCalls, diagnostics } = running.run()
  const { set, model } = running.search
  const { system } = model as MachineRowModel
  const { report, traces } = comparableResult(running, properties)
  const { diagnostics: _, ...counts } = report
  const states = Array.from({ length: set.size }, (_, index) => JSON.stringify(system.jsonOf(set.read(index))))
  running.release()
  const notes = resolveWarnings([diagnostics]).filter(({ code }) => code === 'slow-search')
  return { result: { counts, traces, states }, handlerCalls, notes }
}

const WHOLE: EncodingOptions = { encoding: {}, reviewAfter: Infinity }
/** The longest Lists of the designs do not fit. */
const PLAN = { kind: 'list', words: 4 } as const
const SPREAD: EncodingOptions = { encoding: { queue: PLAN, links: PLAN }, reviewAfter: Infinity }

test.each(Object.keys(STEPS))('%s gives the same states, verdicts and counterexamples', (name) => {
  const design = { steps: [push, STEPS[name]!], sizeMax: 4 }
  const options = { limits: { states: 200 } }
  expect(search(design, SPREAD, options).result).toEqual(search(design, WHOLE, options).result)
})

test('a symmetric machine has the same orbits', () => {
  const design = { steps: [push, shift, STEPS['move between variables']!], sizeMax: 4, isSymmetric: true }
  const countsWith = (storage: EncodingOptions) => {
    const { statesPerDepth, declarations } = search(design, storage, { limits: { depth: 7 } }).result.counts
    return { statesPerDepth, declarations }
  }
  expect(countsWith(SPREAD)).toEqual(countsWith(WHOLE))
})

test('a long queue is spread by itself, with few calls, on several threads and after a checkpoint', () => {
  const design = { steps: [push, shift], sizeMax: 11 }
  const storage = { encoding: {}, reviewAfter: 500 }
  const whole = search(design, WHOLE, {})
  const taken: Checkpoint[] = []
  const spread = search(design, storage, { checkpoints: { offer: (take) => void taken.push(copyCheckpoint(take())) } })
  expect(spread.result).toEqual(whole.result)
  expect(spread.handlerCalls).toBeLessThan(whole.handlerCalls / 2)
  const last = taken.at(-1)!
  expect(last.progress.encoding).toMatchObject({ queue: { kind: 'list' } })
  expect(search(design, storage, { checkpoints: { last, offer: () => {} } }).result).toEqual(whole.result)
  const searchWorkers = { ...createSearchWorkers(3)!, from: 0, isForced: true }
  expect(search(design, storage, { searchWorkers }).result).toEqual(whole.result)
})

test('an invalid element is still refused', () => {
  const pushesArray: Step = ({ queue }) => ({ queue: queue.push([] as never) })
  expect(() => search({ steps: [push, pushesArray], sizeMax: 4 }, SPREAD, {})).toThrow('got a plain array')
})
