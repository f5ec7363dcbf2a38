/** Configurations of two schedulers that share a lock. */
import type { Fields } from '../../kernel/index.js'

export interface Config {
  lock: 'lease' | 'row-lock' | 'none'
  conditionalWrite: boolean
  idleTimeout: boolean
  passes: number
  pauses: number
}

const kubernetes: Config = { lock: 'lease', conditionalWrite: false, idleTimeout: false, passes: 2, pauses: 0 }
const airflow: Config = { ...kubernetes, lock: 'row-lock', pauses: 1 }

export const configs = {
  kubernetes,
  'kubernetes-paused': { ...kubernetes, pauses: 1 },
  'kubernetes-conditional': { ...kubernetes, pauses: 1, conditionalWrite: true },
  airflow,
  'airflow-idle-timeout': { ...airflow, idleTimeout: true },
  'airflow-without-locks': { ...airflow, lock: 'none', passes: 1, pauses: 0 },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  lock: {
    about: "Kubernetes' lease, Airflow's row lock, or none, as in Airflow with use_row_level_locking off",
    values: ['lease', 'row-lock', 'none'],
  },
  conditionalWrite: {
    about: 'a launch succeeds only if the task is unchanged since it was read',
    values: [false, true],
  },
  idleTimeout: {
    about: 'the database ends a transaction that has held the row lock for a tick',
    values: [false, true],
  },
  passes: { about: 'iterations of the scheduling loop at each scheduler', least: 1, tried: 3, most: 250 },
  pauses: { about: 'how often a scheduler may pause and resume', least: 0, tried: 2 },
}
