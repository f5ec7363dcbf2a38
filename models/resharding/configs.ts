/** Configurations of resharding. */
import type { Fields } from '../../kernel/index.js'

export interface Config {
  /**
   * `nothing`: servers trust the router's map. `ownership`: they redirect requests for a range that they have handed
   * over. `epochs`: they also ignore handover messages of an earlier move.
   */
  checks: 'epochs' | 'ownership' | 'nothing'
  moves: number
  writes: number
  retries: number
  duplicates: number
}

const epochs: Config = { checks: 'epochs', moves: 2, writes: 2, retries: 1, duplicates: 0 }
const oneMove: Config = { ...epochs, moves: 1, writes: 1, retries: 0 }

export const configs = {
  epochs,
  'no-epochs': { ...epochs, checks: 'ownership' },
  duplicates: { ...epochs, writes: 1, retries: 0, duplicates: 1 },
  'one-move': oneMove,
  'map-only': { ...oneMove, checks: 'nothing' },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  checks: { about: 'what a server checks before it acts on a message', values: ['epochs', 'ownership', 'nothing'] },
  moves: { about: 'number of times the range moves to the other server', least: 1, tried: 3 },
  writes: { about: 'number of rows the client adds before it reads', least: 1, tried: 2, most: 250 },
  retries: { about: 'number of cut-over retries, as after a slow acknowledgement', least: 0, tried: 1 },
  duplicates: { about: 'number of duplicated messages', least: 0, tried: 1 },
}
