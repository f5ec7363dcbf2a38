/**
 * The abstract specification of an idempotent sink: each record takes effect once, in any order.
 * Left out: what the effect is. That it happens at all is a liveness property.
 */
import { anyValue, each, variables } from '../../kernel/machine/index.js'

const { machine, forSome } = variables(({ records }: { records: readonly string[] }) => ({
  effects: each(records, anyValue<number>()),
}))

export const effectOnceSpec = machine({
  name: 'specs/effect-once',
  configs: { three: { records: ['A', 'B', 'C'] } },
  init: () => ({ effects: 0 }),
  actions: ({ records }) => ({
    Apply: forSome(
      records,
      (record) =>
        ({ effects }) =>
          effects.get(record) === 0 && { effects: effects.set(record, 1) },
    ),
  }),
})
