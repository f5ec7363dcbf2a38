/** Remedies shared by the properties of the streaming job. */
import type { Remedy, RemedyOptions } from '../../kinds/remedy.js'
import type { CheckpointsView } from './conditions.js'

type Config = CheckpointsView['config']

/** Takes aligned checkpoints to shared storage. Unset fields already have these defaults. */
export const alignCheckpoints = ({ mode, checkpoints = 'shared' }: Config): Remedy<Config> => ({
  ...(mode === 'at-least-once' ? { mode: 'exactly-once' } : {}),
  ...(checkpoints === 'shared' ? {} : { checkpoints: 'shared' }),
})

export const exactlyOnceAdvice: RemedyOptions<Config> = {
  remedies: (config) => [alignCheckpoints(config), { ...alignCheckpoints(config), sink: 'transaction' }],
  // A transaction is already one interval old when its checkpoint completes.
  limitation: ({ longOutage }) =>
    longOutage
      ? 'an outage can outlast any timeout. Keep transaction.timeout.ms above the longest outage plus the checkpoint ' +
        "interval, and raise the brokers' transaction.max.timeout.ms to match"
      : undefined,
}

/** A sink that flushes at each checkpoint loses nothing. Unlike a transactional one, it depends on no timeout. */
export const atLeastOnceAdvice: RemedyOptions<Config> = {
  ...exactlyOnceAdvice,
  remedies: (config) => [{ ...alignCheckpoints(config), ...(config.sink === 'unflushed' && { sink: 'increment' }) }],
}
