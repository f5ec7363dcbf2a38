/** Drives `faultline check --watch` in a folder of its own, one edit at a time. */
import type { ChildProcess } from 'node:child_process'
import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { faultline, LONG } from './run.js'

export const WAITING = 'press Ctrl-C to stop\n'

/** Saves as many editors do, by renaming a new file over the old one. */
export function save(cwd: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, `${name}~`), text)
    renameSync(join(cwd, `${name}~`), join(cwd, name))
  }
}

/** Consumes and returns the output of both streams, up to and including `end`. */
export type ReadUntil = (end: string) => Promise<string>

function reader(child: ChildProcess): ReadUntil {
  let text = ''
  let wake = () => {}
  for (const stream of [child.stdout!, child.stderr!])
    stream.on('data', (piece: string) => {
      text += piece
      wake()
    })
  return async (end) => {
    while (!text.includes(end))
      await new Promise<void>((settle) => {
        wake = settle
      })
    const at = text.indexOf(end) + end.length
    const read = text.slice(0, at)
    text = text.slice(at)
    return read
  }
}

/** Runs the command while `session` lasts, and then presses Ctrl-C. */
export async function watching(command: string, cwd: string, session: (until: ReadUntil) => Promise<void>) {
  let ended = Promise.resolve()
  const result = await faultline(command, {
    cwd,
    hangMs: LONG.hangMs,
    meanwhile: (child) => {
      ended = session(reader(child)).finally(() => child.kill('SIGINT'))
      // It is awaited below.
      ended.catch(() => {})
    },
  })
  await ended
  return result
}
