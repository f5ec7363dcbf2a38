/** Chooses uniformly among the enabled protocol steps. */
import { FaultInjector, type Policy, pick, type Scheduler } from './scheduler.js'

export const uniform: Scheduler = {
  name: 'uniform',
  begin(_system, random): Policy {
    const injector = new FaultInjector(random)
    return {
      weightOf: () => 1,
      choose(_state, steps, faults) {
        const from = injector.wantsFault(steps, faults) ? faults : steps
        return from.length === 0 ? undefined : pick(from, random)
      },
    }
  },
}
