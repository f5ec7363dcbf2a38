/**
 * A hybrid clock (Kulkarni et al., 2014, in its one-number form): a write is stamped later than all that its leader
 * holds.
 */
import { suite, vocabularyOf } from 'faultline'
import { multiLeader } from 'faultline/models/multi-leader'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(multiLeader)

const hybridClock = variant(multiLeader, 'hybrid-clock', (original) => ({
  leader: {
    invoke: {
      write(state, operation, context) {
        const held = [...state.rows.values()].flatMap((revisions) => [...revisions].map(({ clock }) => clock + 1))
        return original.leader.invoke.write(state, operation, { ...context, now: Math.max(context.now, ...held) })
      },
    },
  },
}))

export const checks = suite(hybridClock, propertiesOf(multiLeader))
