/**
 * Keeps the runs that show a target's expected results (an expected violation, or a `sometimes` that is reached), so
 * that the next check need not search for them.
 *
 * `replayWitnesses` reads the stored runs, and adds a witness to the ledger for each that the current model confirms.
 * It stands in the opening, so that the first runs already leave those properties out. If a stored run violates a
 * property that should hold, that witness waits for `addStoredViolations`.
 *
 * `storeWitnesses` reads the witnesses in the ledger, and writes the new ones to the database. It adds nothing to the
 * check, and is the last phase, because only then are all witnesses known.
 */
import type { WitnessFact } from '../../../explore/verdicts/ledger/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { expected } from '../../loading/targets.js'
import { tryJob } from '../../workers/deadline.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { needsComparison } from '../counterexamples/inherited.js'
import { readWitnesses, recordWitnesses } from '../saved-failures/witness-files.js'
import { phaseMemory } from './memory.js'
import { promisedProperties } from './runs.js'

/** The unexpected violations in stored runs. They wait here until `addStoredViolations` adds them to the ledger. */
const pendingViolationsOf = phaseMemory((): WitnessFact[] => [])

/**
 * The properties whose witnesses are stored. A target that runs real code has none, since a replay would cost about as
 * much as finding the run.
 */
function awaitedProperties({ inputs, target, evidence }: CheckState): AnyProperty[] {
  if (!inputs.storesWitnesses || target.protocol.definition.runtime !== undefined) return []
  return evidence.checked.filter((property) =>
    isReachability(property)
      ? target.caughtBy === null && expected(target, property) !== 'refuted'
      : expected(target, property) === 'refuted',
  )
}

export const replayWitnesses: CheckPhase = {
  async run(state) {
    const awaited = awaitedProperties(state)
    const stored = awaited.length === 0 ? [] : [...readWitnesses(state.target)]
    const witnesses = new Map(stored.filter(([name]) => awaited.some((each) => each.name === name)))
    if (witnesses.size === 0) return
    const promised = promisedProperties(state).map(({ name }) => name)
    const compared = [...witnesses.keys()].filter((name) => needsComparison(state.target, name))
    // A damaged file may cause an error too, and then counts as empty.
    const answer = await tryJob(state.inputs, {
      type: 'replayWitnesses',
      target: state.wire,
      witnesses,
      promised,
      compared,
    })
    for (const fact of answer?.facts ?? []) {
      if (promised.includes(fact.property)) pendingViolationsOf(state).push(fact)
      else state.ledger.add(fact)
    }
  },
}

/**
 * It follows the first random runs. If those find the same bug, the report is then the same with and without stored
 * runs.
 */
export const addStoredViolations: CheckPhase = {
  isMandatory: true,
  run(state) {
    const pending = pendingViolationsOf(state).splice(0)
    state.ledger.add(...pending.filter(({ property }) => !state.ledger.hasWitness(property)))
  },
}

export const storeWitnesses: CheckPhase = {
  async run(state) {
    const { target, ledger, wire, plan, inputs } = state
    const facts = awaitedProperties(state)
      .flatMap(({ name }) => ledger.about(name).witness ?? [])
      .filter(({ source }) => source !== 'stored' && source !== 'comparison')
    await recordWitnesses(inputs, target, { target: wire, facts, seed: plan.seed, depth: plan.depth })
  },
}
