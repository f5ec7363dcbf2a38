/** Small machines that choose, and the ways in which the tests of this folder run them. */
import { buildCounterexample, Sampler } from '../../explore/index.js'
import { anyValue, type MachineView, variables } from '../../kernel/machine/index.js'
import type { ActionStep } from '../../kernel/machine/machine.js'
import { type MachineSuite, machineSuite, type Property } from '../../properties/kinds/index.js'
import { suiteOf } from '../../properties/kinds/machine-protocol.js'
import { machineTraceOf } from '../../traces/machine/index.js'

/** Far too many options to list. */
export const HUGE = 10 ** 14

const domains = { x: anyValue<number>(), y: anyValue<number>() }
const { machine } = variables(() => domains)

export type Pair = { readonly x: number; readonly y: number }
export type PairActions = Record<string, ActionStep<typeof domains>>

/** Two numbers that start at 0. */
export const pairMachine = (actions: PairActions, constraint?: (state: Pair) => boolean) =>
  machine({
    name: 'pair',
    configs: { only: {} },
    init: () => ({ x: 0, y: 0 }),
    actions: () => actions,
    ...(constraint && { constraint: () => constraint }),
  })

type PairProperties = readonly Property<MachineView<ReturnType<typeof pairMachine>>>[]

export const pairSuite = (actions: PairActions, properties: PairProperties) =>
  machineSuite(pairMachine(actions), properties)

export function samplerOf(suite: MachineSuite): Sampler {
  const { protocol, properties } = suiteOf(suite)
  return new Sampler(protocol, properties)
}

/** Shrinks the first random run that violates the first property. */
export function counterexampleOf(suite: MachineSuite, proofStates = 0, seed = 1) {
  const sampler = samplerOf(suite)
  const property = sampler.properties[0]!
  const until = [property.name]
  const run = sampler.batch({ seed, start: 0, count: 200, depth: 30, open: until, until }).findings[0]!.run!
  const options = { seed, run, modelFile: null, proofStates }
  return machineTraceOf(buildCounterexample(sampler.runAt(seed, run, 30, until), property, sampler.judge, options))
}
