/** Keeps the threads of a closed pool for the next one, in a process that checks one model again and again. */
import { setEnvironmentData } from 'node:worker_threads'
import { logVerbose } from '../platform/verbose.js'
import { MAY_BE_RESET } from './control.js'
import type { ThreadExecutor } from './thread-executor.js'

/** By the script that they run. Undefined unless threads are kept. */
let kept: Map<string, ThreadExecutor[]> | undefined

export function keepThreadsWarm(): void {
  kept ??= new Map()
  setEnvironmentData(MAY_BE_RESET, true)
}

export const areThreadsKept = (): boolean => kept !== undefined

export const warmThreadCount = (): number => [...(kept?.values() ?? [])].flat().length

/** Keeps the thread if it can forget its models, and otherwise ends it. */
export async function retireThread(script: string, thread: ThreadExecutor): Promise<void> {
  const obstacle = await thread.reset()
  if (obstacle === undefined) return void kept!.getOrInsert(script, []).push(thread)
  logVerbose(() => `replacing a worker thread: ${obstacle}`)
  await thread.close()
}

export function takeWarmThread(script: string): ThreadExecutor | undefined {
  // The first is the one that has run the most code.
  const thread = kept?.get(script)?.shift()
  return thread?.isAlive === false ? takeWarmThread(script) : thread
}
