/**
 * Follows the scripts of the configuration, and searches on from the end of each.
 *
 * It reads from the ledger which scripts have been followed, and which safety properties are neither violated nor
 * proved. It adds a `script` fact for each script, and the guards' observations to `diagnostics`. For other properties
 * it adds violations, and never a pass. A script that `--property` leaves out gets no verdict, but still leads the
 * search for the properties that are selected.
 *
 * It follows the bounded search, which may leave no property to search for. It precedes the runs with late messages and
 * guided search, because a script starts where its author suspects a bug.
 */
import { timeOfScript } from '../../../explore/scripts/index.js'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import type { AnyScript } from '../../../properties/internal.js'
import { declaredHorizonOf } from '../../loading/declared-horizon.js'
import { applicableScripts } from '../../loading/targets.js'
import { BEYOND } from '../beyond/policy.js'
import type { SharedPhase, SharedState } from '../check-state.js'
import { breaksContract, decisiveAmong } from '../goal.js'
import { continueInPool, followInPool, type ScriptContext, type ScriptPlan } from '../scripts/index.js'
import { phaseMemory } from './memory.js'

/** `steps` is the budget of the last search from each script. It is undefined before the scripts are followed. */
const memoryOf = phaseMemory((): { steps?: number } => ({}))

export const followScripts: SharedPhase = {
  async run(state) {
    const { target, plan, round, evidence, ledger } = state
    if (plan.scripts === undefined) return
    const isLastTurn = round.isLast && plan.quick === undefined && !evidence.isCutByOtherConfig
    const steps = plan.scripts.steps[isLastTurn ? 'last' : 'first']
    const memory = memoryOf(state)
    if (memory.steps !== undefined && (steps <= memory.steps || breaksContract(state.verdicts()))) return
    memory.steps = steps
    for (const script of applicableScripts(target)) {
      const isNeeded = target.scripts?.includes(script) || openProperties(state, script).length > 0
      if (isNeeded && ledger.about(script.name).script === undefined) await follow(state, script, plan.scripts)
      await searchOn(state, script, steps)
    }
  },
}

/** Only gives the selected scripts their verdicts. `exhaust` does that first, because its search may use up the time limit. */
export const judgeScripts: SharedPhase = {
  async run(state) {
    for (const script of state.target.scripts ?? []) await follow(state, script, state.plan.scripts!)
  },
}

const contextOf = ({ inputs: { pool, stop }, wire }: SharedState): ScriptContext => ({ pool, stop, wire })

async function follow(state: SharedState, script: AnyScript, { states }: ScriptPlan): Promise<void> {
  state.announce(`script '${script.name}'`)
  const { diagnostics, ...result } = await followInPool(contextOf(state), script, states)
  state.diagnostics.merge(diagnostics)
  state.ledger.add({ type: 'script', property: script.name, ...result })
}

/**
 * The safety properties that are neither violated nor proved. Of a planted bug, only the one that must catch it matters. A script
 * that leaps beyond the horizon goes further than any proof.
 */
function openProperties({ target, ledger, isAnswered }: SharedState, script: AnyScript): string[] {
  if (isAnswered) return []
  const time = timeOfScript(script)
  const isLate = time !== undefined && time.lastTick > (declaredHorizonOf(target) ?? Infinity)
  return target.properties
    .filter((property) => isSafety(property) && (target.caughtBy ?? property.name) === property.name)
    .filter((property) =>
      isLate ? BEYOND.deadlines.counts({ target, property }) : !ledger.holdsEverywhere(property.name),
    )
    .map(({ name }) => name)
    .filter((name) => !ledger.hasWitness(name))
}

async function searchOn(state: SharedState, script: AnyScript, steps: number): Promise<void> {
  const { name } = script
  const { ledger, plan } = state
  const { path, verdict } = ledger.about(name).script ?? {}
  const open = openProperties(state, script)
  if (path === undefined || open.length === 0) return
  state.announce(`search from the script '${name}'`)
  // The search goes on after a violation, unless `--bail` is given. The script's author may be looking for another one
  // than the first that is found.
  const until = plan.goal.stopsAt === 'violation' ? decisiveAmong(plan.goal, state.target) : []
  const request = { path, seed: plan.seed, depth: plan.depth, steps: verdict?.verdict === 'valid' ? steps : 0, until }
  await continueInPool(contextOf(state), open, request, timeOfScript(script), (findings) => {
    for (const { property, path, trace, threw } of findings) {
      const origin = { fromScript: name, ...(threw !== undefined && { reason: threw }) }
      ledger.add({
        type: 'witness',
        property,
        source: 'script',
        verdict: 'invalid',
        origin,
        ...(trace ? { trace } : { path }),
      })
    }
  })
}
