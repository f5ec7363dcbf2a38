/** Merges the results of batches. Pure: the totals do not depend on which worker ran which batch. */

import { Diagnostics } from '../../../kernel/guards/index.js'
import { addExtraWork, NO_EXTRA_WORK } from '../../../kernel/run/extra-work/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { type Activity, mergeActivities } from '../../judging/coverage/activity.js'
import { Coverage } from '../../judging/coverage/coverage.js'
import type { BatchResult, PropertyFinding } from './sampler.js'

/** Per-property findings, merged over the batches added so far. */
export class PropertyFindings {
  readonly #byName = new Map<string, PropertyFinding>()
  readonly coverage = new Coverage()
  readonly diagnostics = new Diagnostics()
  /** Undefined before the first batch. */
  activity: Activity | undefined
  runs = 0
  steps = 0
  /** @internal */
  extraWork = NO_EXTRA_WORK
  /** @internal */
  lateWork = 0
  /** @internal */
  guidedWork = 0
  handlerCalls = 0
  lookups = 0

  constructor(readonly properties: readonly AnyProperty[]) {
    for (const { name } of properties) this.#byName.set(name, { property: name, nonVacuousRuns: 0 })
  }

  /** Batches must be added in run order. */
  add(batch: BatchResult): void {
    this.runs += batch.runs
    this.steps += batch.steps
    if (batch.extraWork !== undefined) this.extraWork = addExtraWork(this.extraWork, batch.extraWork)
    this.guidedWork += batch.guidedWork ?? 0
    this.lateWork += batch.lateWork ?? 0
    this.handlerCalls += batch.handlerCalls
    this.lookups += batch.lookups
    this.coverage.add(batch.coverage)
    this.activity = mergeActivities([this.activity, batch.activity])
    this.diagnostics.merge(batch.diagnostics)
    for (const found of batch.findings) {
      const known = this.#byName.get(found.property)!
      if (known.run !== undefined) continue
      this.#byName.set(found.property, {
        ...known,
        ...found,
        ...(known.busy !== undefined && { busy: known.busy }),
        ...(known.stall !== undefined && (known.stall.isProved || !found.stall?.isProved) && { stall: known.stall }),
        nonVacuousRuns: known.nonVacuousRuns + found.nonVacuousRuns,
      })
    }
  }

  of(property: string): PropertyFinding {
    return this.#byName.get(property)!
  }

  /** Names of the properties that are still undecided. */
  get open(): string[] {
    return this.properties.map(({ name }) => name).filter((name) => this.of(name).run === undefined)
  }
}
