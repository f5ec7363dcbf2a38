/** `claims` and `systems` as library functions. They load on demand, so that the other functions start faster. */

import { createModelPool } from '../../runner/model-worker/index.js'
import {
  asPrinted,
  type CallOptions,
  libraryCall,
  type OptionsOf,
  optionTypes,
  parseArgument,
  parseCall,
} from '../../runner/options/index.js'
import { CLAIMS_OPTIONS, type ClaimsOutput, createClaimsPool, SYSTEMS_OPTIONS } from '../claims/command/index.js'
import type { SystemsOutput } from '../claims/command/matrix/index.js'

/** Options of `claims`. */
export interface ClaimsOptions extends CallOptions, OptionsOf<typeof CLAIMS_OPTIONS> {}

/**
 * Checks common claims about distributed systems on the shipped models.
 *
 * @param id One claim, such as `'rep-5'`. Default: all claims.
 * @throws UsageError for an unknown id or an invalid option
 */
export async function checkClaims(id?: string, options: ClaimsOptions = {}): Promise<ClaimsOutput> {
  const call = parseCall('claims', options, CLAIMS_OPTIONS)
  if (id !== undefined) parseArgument('the id of claims', id, optionTypes.text)
  const { claimsJson, runClaims } = await import('../claims/command/index.js')
  return libraryCall(call, (flags, onProgress) =>
    createClaimsPool(flags.workers).use(async (pool) =>
      asPrinted(claimsJson(await runClaims(id, flags, pool, onProgress), flags.seed)),
    ),
  )
}

/** Options of `systems`. */
export interface SystemsOptions extends CallOptions, OptionsOf<typeof SYSTEMS_OPTIONS> {}

/**
 * Computes consistency, availability under a partition, durability and latency for the models of well-known systems.
 *
 * @param name One system, such as `'cassandra'`. Default: all systems.
 * @throws UsageError for an unknown name or an invalid option
 */
export async function compareSystems(name?: string, options: SystemsOptions = {}): Promise<SystemsOutput> {
  const call = parseCall('systems', options, SYSTEMS_OPTIONS)
  if (name !== undefined) parseArgument('the name of systems', name, optionTypes.text)
  const { runSystems } = await import('../claims/command/matrix/index.js')
  return libraryCall(call, (flags, onProgress) =>
    createModelPool(flags.workers).use(async (pool) => asPrinted(await runSystems(name, flags, pool, onProgress))),
  )
}
