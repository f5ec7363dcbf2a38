/** Configurations of the output committer, and what a configuration consists of. */
import type { Fields } from '../../kernel/fields.js'
import type { Faults } from '../../kernel/index.js'

export interface Config {
  tasks: number
  executors: number
  /** How often a task is run a second time because it seems slow. */
  speculations: number
  faults: Faults
}

const speculative: Config = { tasks: 1, executors: 2, speculations: 1, faults: {} }
const crash: Faults = { crash: 1, restart: 1 }

export const configs = {
  speculative,
  'lost-executor': { ...speculative, faults: crash },
  'two-tasks': { tasks: 2, executors: 2, speculations: 2, faults: crash },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  tasks: { about: 'how many tasks the stage has', least: 1, tried: 2 },
  executors: { about: 'how many executors run them', least: 1, most: 62, tried: 3 },
  speculations: { about: 'how often a task is run a second time because it seems slow', least: 0, tried: 2 },
  // Links keep their order and lose nothing.
  faults: {
    about: 'how often executors crash, come back or pause',
    budgets: { crash: 1, restart: 1, pause: 1, resume: 1 },
  },
}
