/** Repeats a serial run, step by step, with other randomness, other clocks or other sequences. */

import { ModelError, type State } from '../../../kernel/index.js'
import type { WorkloadOperation } from '../../../kernel/internal.js'
import { restingNodesOf } from '../../../kernel/system/index.js'
import type { NodeContext, World } from '../nodes/program.js'
import type { ServerVariation } from '../servers/driver.js'
import { serverGraphAt } from '../servers/role.js'
import { type ServerState, ServerTransition } from '../servers/server-transition.js'
import type { ValueOrigin } from './generated-values.js'
import { requestsOf } from './requests.js'
import type { SerialRun } from './serial-runs.js'
import { SerialWorld } from './serial-world.js'

export type TwinExperiment =
  /** The clocks jump ahead after the start-up, and then gain a millisecond with each step. */
  | { readonly origin: Extract<ValueOrigin, 'clock'>; readonly shiftMs: number }
  | { readonly origin: Extract<ValueOrigin, 'sequences'> }
  /**
   * `mirrored` inverts each random bit, so that no digit and no toss of a coin stays the same by luck. `per-request` gives
   * each request a stream of its own, whatever ran before it.
   */
  | { readonly origin: Extract<ValueOrigin, 'randomness'>; readonly streams: 'mirrored' | 'per-request' }

export interface Twin {
  readonly world: SerialWorld
  readonly run: SerialRun
}

/** Applies to each server the variation that `select` gives for its number of sequences. */
function varyServers(
  { system, reader }: SerialWorld,
  given: State,
  select: (sequenceCount: () => number) => ServerVariation | undefined,
): State {
  const { cluster, locals } = system
  const nodes = restingNodesOf(system, given)
  return cluster.nodes.reduce((state, { definition, context }, node) => {
    const graph = serverGraphAt(definition, context as NodeContext)
    const variation = graph && select(() => reader.recordsOf(nodes[node]!)!.sequenceCount)
    if (variation === undefined) return state
    const local = state[node]!
    const timeMs = nodes[node]!.now * (reader.programs.program.clockOf?.(cluster.config).tickMs ?? 0)
    const after = new ServerTransition(graph!, locals.stateOf(local) as ServerState, () => timeMs)
      .act(variation)
      .finish()
    return state.with(node, locals.idOf(node, after.state, locals.timersOf(local), locals.flagsOf(local), variation))
  }, given)
}

function startOf(twin: SerialWorld, experiment: TwinExperiment): State {
  let rank = 0
  return varyServers(twin, twin.system.initial, (sequenceCount) => {
    if (experiment.origin === 'randomness') return experiment.streams === 'mirrored' ? 'mirror-draws' : undefined
    if (experiment.origin === 'clock' || sequenceCount() === 0) return undefined
    rank += sequenceCount()
    return `offset-sequences ${rank - sequenceCount()}`
  })
}

/** Returns `undefined` if the run does not end in the other world. */
export function twinOf(base: SerialWorld, original: SerialRun, experiment: TwinExperiment): Twin | undefined {
  const { system, reader, entries, statesMax } = base
  // Programs that draw nothing keep their inputs, so that their steps need not be taken again.
  const draws = restingNodesOf(system, original.state).some((node) =>
    reader.inputsOf(node).some(({ drawsRandom }) => drawsRandom),
  )
  const streams = experiment.origin === 'randomness' ? experiment.streams : undefined
  const isSeeded = draws && streams === 'per-request'
  // A library may fill a pool of random bytes while it starts, so the start-up has the other stream too.
  const state: World = { isMirrored: draws && streams === 'mirrored', seed: isSeeded ? 0 : undefined, aheadMs: 0 }
  try {
    const copy = reader.programs.program.createIn(state, () => system.copy())
    const world = new SerialWorld(copy, reader.programs, entries, statesMax)
    const run = world.runs.repeat(original, startOf(world, experiment), {
      beginStep(count) {
        if (experiment.origin === 'clock') state.aheadMs = experiment.shiftMs + count + 1
      },
      beginOperation(before: State, operation: WorkloadOperation): State {
        if (streams !== 'per-request') return before
        const seed = requestsOf(copy).flat().indexOf(operation) + 1
        if (isSeeded) state.seed = seed
        return varyServers(world, before, () => `reseed ${seed}`)
      },
    })
    return run && { world, run }
  } catch (error) {
    // Other values may lead the program to something that is not simulated.
    if (error instanceof ModelError) return undefined
    throw error
  }
}
