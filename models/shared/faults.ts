/** Fault budgets for a protocol on an ordinary network: the largest value that generated configurations use. */
import type { Faults } from '../../kernel/index.js'

export const networkFaults = {
  crash: 1,
  restart: 1,
  loss: 1,
  duplication: 1,
  partition: 1,
  heal: 1,
  pause: 1,
  resume: 1,
} as const

/** Every fault of an ordinary network, for general configurations. A node can crash again while it recovers, and a retry can be lost. */
export const everyFault = { crash: 2, restart: 2, loss: 2, duplication: 2, partition: 1, pause: 1 } as const

/** Number of nodes that may crash and never restart. */
export const permanentCrashes = ({ crash = 0, restart = 0 }: Faults): number => (restart > 0 ? 0 : crash)

/** Whether a partition may last forever. */
export const mayStaySplit = ({ partition = 0, heal = partition }: Faults): boolean => partition > heal

/** Whether a partition or a pause may last forever. */
export const mayStayCutOff = (faults: Faults): boolean =>
  mayStaySplit(faults) || (faults.pause ?? 0) > (faults.resume ?? Infinity)
