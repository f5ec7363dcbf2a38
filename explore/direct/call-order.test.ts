import { expect, test } from 'vitest'
import type { AnyProtocol } from '../../kernel/index.js'
import { findModuleState } from './call-order.js'
import type { CallLog } from './direct-model.js'

/** Each call claims a lock that is set once, and returns its owner. `ranks` give the order of the calls by their inputs. */
function logOf(claimants: readonly string[], ranks: readonly number[]): CallLog {
  return {
    keys: ranks.map((rank) => [rank]),
    describe: () => ({ name: 'lock.claim', location: undefined }),
    callerOf() {
      let owner: string | undefined
      return (call) => (owner ??= claimants[call]!)
    },
  }
}

async function hasModuleState(log: CallLog, isThorough: boolean): Promise<boolean> {
  const load = async () => ({ protocol: {} as AnyProtocol, properties: [] })
  return (await findModuleState(log, { load, isThorough }, undefined)) !== undefined
}

test('a value that is set once shows when the sorted calls are reversed', async () => {
  expect(await hasModuleState(logOf(['a', 'b', 'a'], [0, 2, 1]), false)).toBe(true)
})

test('if the first and the last of those set the same value, a thorough comparison finds it in the order of the runs', async () => {
  const log = logOf(['b', 'a', 'a'], [1, 0, 2])
  expect([await hasModuleState(log, false), await hasModuleState(log, true)]).toEqual([false, true])
})

test('a value that every call would set alike is no state', async () => {
  expect(await hasModuleState(logOf(['a', 'a', 'a'], [1, 0, 2]), true)).toBe(false)
})
