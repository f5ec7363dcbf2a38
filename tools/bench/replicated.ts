/** Compares a random run of `replicated` with one of a plain fast-check driver, which steps the same replicas. */
import * as fc from 'fast-check'
import { Sampler } from '../../explore/index.js'
import { drawValues } from '../../kernel/draws/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { type AnyReplicatedType, type Packet, Replica } from '../../real-code/implementation/internal.js'
import { importFile } from '../../runner/loading/index.js'
import { cpuSeconds, median } from './measure.js'
import { fromRoot } from './paths.js'

const RUNS = 50
const ROUNDS = 3
const NODES = ['replica1', 'replica2', 'replica3']
/** The driver's runs are as long as those of the kit, which go on until nothing is left to do. */
const CHOICES = fc.iterator(fc.nat(), { minLength: Infinity, noHistory: true })

/** Returns the number of steps. */
function runPlainly(type: AnyReplicatedType, choices: Iterator<number>): number {
  const replicas = new Map(
    NODES.map((node) => [node, new Replica(type, { node, nodes: { replica: NODES } } as never, () => undefined)]),
  )
  const values = new Map<string, string>()
  let events: Parameters<Replica['handle']>[0][] = NODES.map((node) => ({ type: 'init', node }))
  let steps = -NODES.length
  for (; events.length > 0; steps++) {
    const [event] = events.splice(steps < 0 ? 0 : choices.next().value % events.length, 1)
    const { node } = event!
    const step = replicas.get(node)!.handle(event!)
    let next = step.next()
    while (!next.done) next = step.next(next.value)
    const { state, sent, actions } = next.value
    events = [
      ...events.filter((other) => other.type !== 'action' || other.node !== node),
      ...actions!.map((label) => ({ type: 'action' as const, node, label: label as string })),
      ...sent!.map(({ to, message }) => ({
        type: 'receive' as const,
        node: to,
        from: node,
        message: message as Packet,
      })),
    ]
    if (state!.early !== '') continue
    if ((values.get(state!.updates) ?? state!.value) !== state!.value) throw new Error('the replicas diverge')
    values.set(state!.updates, state!.value)
  }
  return steps
}

function measure(run: () => number): { msPerRun: number; steps: number } {
  const before = cpuSeconds()
  const steps = run()
  return { msPerRun: (1000 * (cpuSeconds() - before)) / RUNS, steps: steps / RUNS }
}

export async function benchReplicated(): Promise<void> {
  const exported = await importFile(fromRoot('real-code/test/libraries/packages/yjs.check.ts'), 'the check of Yjs')
  const [type, { protocol, properties }] = [exported.type as AnyReplicatedType, exported.text as Suite]
  const sampler = new Sampler(protocol, properties)
  // The first round warms up both.
  const rounds = Array.from({ length: ROUNDS + 1 }, (_, round) => ({
    kit: measure(
      () =>
        sampler.batch({
          seed: 1,
          start: round * RUNS,
          count: RUNS,
          depth: 200,
          open: properties.map(({ name }) => name),
        }).steps,
    ),
    plain: measure(() =>
      drawValues(CHOICES, { seed: round, count: RUNS }).reduce((sum, choices) => sum + runPlainly(type, choices), 0),
    ),
  })).slice(1)
  for (const subject of ['kit', 'plain'] as const) {
    const [ms, steps] = [median(rounds.map((round) => round[subject].msPerRun)), rounds[0]![subject].steps]
    console.log(`${subject}: ${ms.toFixed(1)} ms of CPU time per run of ${steps.toFixed(0)} steps`)
  }
  console.log(`ratio: ${median(rounds.map(({ kit, plain }) => kit.msPerRun / plain.msPerRun)).toFixed(1)}`)
}
