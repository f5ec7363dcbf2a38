/** Opens the page that `faultline explore` serves. */
import type { ChildProcess } from 'node:child_process'
import { faultline, folder } from '../cli/run.js'
import { type Opened, opened } from './browser.js'

/** Starts the server, runs an action in its page, and presses Ctrl-C. */
export async function exploring(
  args: string,
  act: (window: Opened, address: string, end: () => void) => Promise<void>,
  cwd = folder(),
) {
  let acted: Promise<void> | undefined
  const meanwhile = (child: ChildProcess) => {
    acted = new Promise((settle, reject) => {
      let printed = ''
      child.once('exit', () => reject(new Error(`Expected an address, got ${printed}`)))
      child.stdout!.on('data', (piece: Buffer) => {
        printed += piece
        const address = /http:\S+/.exec(printed)?.[0]
        if (address === undefined) return
        child.stdout!.removeAllListeners('data')
        child.removeAllListeners('exit')
        const end = () => child.kill('SIGINT')
        opened(address)
          .then((window) => act(window, address, end))
          .finally(end)
          .then(settle, reject)
      })
    })
    // Awaited below; this only prevents an unhandled rejection in the meantime.
    acted.catch(() => {})
  }
  const ended = await faultline(`explore ${args}`, { cwd, meanwhile })
  await acted
  return ended
}
