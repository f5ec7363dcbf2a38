/** The temporary files of atomic writes. Each names its process, so that a later one can remove what a killed one left. */
import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'

export const temporaryFileOf = (file: string): string => `${file}.faultline-${process.pid}.tmp`

const TEMPORARY_NAME = /\.faultline-(\d+)\.tmp$/

/** Removes the temporary files whose process has ended. The first group of `name` captures the id of that process. */
export function removeAbandonedFiles(folder: string, name: RegExp = TEMPORARY_NAME): void {
  for (const entry of namesIn(folder)) {
    const writer = name.exec(entry)?.[1]
    if (writer !== undefined && !isRunning(Number(writer))) tryRemove(join(folder, entry))
  }
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}

function isRunning(processId: number): boolean {
  try {
    return process.kill(processId, 0)
  } catch (error) {
    // The process of another user cannot be signalled.
    return (error as { code?: string }).code === 'EPERM'
  }
}

/** Best-effort removal. A failure here must not hide the error that is being handled. */
export function tryRemove(file: string): void {
  try {
    rmSync(file, { force: true })
  } catch {}
}
