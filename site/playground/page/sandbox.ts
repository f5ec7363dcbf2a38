/** The page's side of one sandboxed worker. Each run gets a new one, so that nothing of an earlier model remains. */
import type { FromWorker, ToWorker, WorkerScripts } from '../messages.js'

/** The number of seconds without an answer after which the frame's process counts as ended. */
const SILENT_SECONDS_MAX = 10

export const OUT_OF_MEMORY = 'The browser ended the run, most likely because it ran out of memory.'

async function fetchText(file: string): Promise<string> {
  const response = await fetch(file)
  if (!response.ok) throw new Error(`${file} answered ${response.status}`)
  return response.text()
}

const downloads = new Map<string, Promise<string>>()

/** Downloads a file once, unless that fails. */
function download(file: string): Promise<string> {
  const text = downloads.get(file) ?? fetchText(file)
  downloads.set(file, text)
  text.catch(() => downloads.delete(file))
  return text
}

const downloadFailure = (error: unknown): string => `The checker could not be downloaded: ${(error as Error).message}.`

export class Sandbox {
  isLost = false
  onMessage: (message: FromWorker) => void = () => {}
  /** Resolves with a sentence if the worker cannot start or has died. */
  readonly lost: Promise<string>
  readonly #frame = document.createElement('iframe')
  readonly #channel = new MessageChannel()
  readonly #closing = new AbortController()
  #silentSeconds = 0
  #lose!: (reason: string) => void

  constructor() {
    this.lost = new Promise((resolve) => {
      this.#lose = (reason) => {
        this.isLost = true
        resolve(reason)
      }
    })
    const frame = Object.assign(this.#frame, { hidden: true, title: 'Runs the model', src: 'sandbox.html' })
    frame.sandbox.add('allow-scripts')
    frame.addEventListener('load', () => void this.#start(), { once: true })
    this.#channel.port1.onmessage = ({ data }: MessageEvent<FromWorker>) => {
      if (data.type === 'ready') frame.dataset.ready = ''
      else if (data.type === 'needs-libraries') void this.#sendLibraries()
      else this.onMessage(data)
    }
    addEventListener('message', (event) => this.#receive(event), { signal: this.#closing.signal })
    document.body.append(frame)
  }

  /** Messages wait until the worker has started. */
  send(message: ToWorker, ports: MessagePort[] = []): void {
    this.#channel.port1.postMessage(message, ports)
  }

  /** Ends the worker, even inside a handler that never returns. */
  close(): void {
    this.#closing.abort()
    this.#channel.port1.close()
    this.#channel.port1.onmessage = null
    // A worker ends with the document that owns it.
    this.#frame.remove()
  }

  async #start(): Promise<void> {
    try {
      const [immutable, runner] = await Promise.all([download('immutable.js'), download('runner.js')])
      this.#frame.contentWindow?.postMessage({ immutable, runner } satisfies WorkerScripts, '*', [this.#channel.port2])
    } catch (error) {
      return this.#lose(downloadFailure(error))
    }
    // A browser sends no event when it kills a frame's process. Counting polls raises no alarm after a suspension.
    const timer = setInterval(() => {
      if (this.#closing.signal.aborted) return clearInterval(timer)
      if (++this.#silentSeconds > SILENT_SECONDS_MAX) this.#lose(OUT_OF_MEMORY)
      this.#frame.contentWindow?.postMessage('ping', '*')
    }, 1_000)
  }

  async #sendLibraries(): Promise<void> {
    try {
      this.send({ type: 'libraries', text: await download('libraries.js') })
    } catch (error) {
      this.#lose(downloadFailure(error))
    }
  }

  #receive({ source, data }: MessageEvent): void {
    if (source !== this.#frame.contentWindow) return
    this.#silentSeconds = 0
    if (data !== 'alive') this.#lose(`The run ended unexpectedly: ${String(data.error)}`)
  }
}
