/** Starts and stops runs, and shows their results. */
import type { Command, FromWorker } from '../messages.js'
import type { Editor } from './editor.js'
import { elements } from './elements.js'
import { Results } from './results.js'
import { OUT_OF_MEMORY, Sandbox } from './sandbox.js'
import { type PageStatus, ProgressClock, showStatus } from './status.js'

/** A first line such as `// quorum.ts` names the file. */
export const fileNameOf = (source: string): string =>
  /^\/\/ *([\w-][\w.-]*\.ts)\s*$/m.exec(source.split('\n', 1)[0]!)?.[1] ?? 'model.ts'

/** Set while a model runs. If it is there after a reload, the run has taken the whole tab down with it. */
const RUNNING_KEY = 'faultline playground: running'

/** Returns the earlier value. Storage may be denied, as in some private windows. */
function setRunning(isRunning: boolean): boolean {
  try {
    const wasRunning = sessionStorage.getItem(RUNNING_KEY) !== null
    if (isRunning) sessionStorage.setItem(RUNNING_KEY, '')
    else sessionStorage.removeItem(RUNNING_KEY)
    return wasRunning
  } catch {
    return false
  }
}

interface Run {
  readonly sandbox: Sandbox
  readonly results: Results
  readonly clock: ProgressClock
  readonly input: string
  hasViolation: boolean
  isOver: boolean
}

export class Runs {
  /** Started ahead, so that a click does not wait for the runner to load. */
  #spare: Sandbox | undefined = new Sandbox()
  #run: Run | undefined

  /** `save` is awaited before each run, which might take the tab down. */
  constructor(
    private readonly editor: Editor,
    private readonly save: () => Promise<void>,
  ) {
    if (setRunning(false)) showStatus('undecided', `Unknown. ${OUT_OF_MEMORY}`)
    addEventListener('pagehide', () => setRunning(false))
  }

  start(command: Command): void {
    if (this.#run?.isOver === false) return
    this.#run?.sandbox.close()
    // A spare whose download failed must not fail this run, since the network may be back.
    if (this.#spare?.isLost) this.#spare.close()
    const sandbox = this.#spare?.isLost === false ? this.#spare : new Sandbox()
    this.#spare = undefined
    const { source } = this.editor
    const file = fileNameOf(source)
    const results = new Results(sandbox, this.editor, file, () => this.start('check'))
    const run = { sandbox, results, clock: new ProgressClock(), input: this.#input, hasViolation: false, isOver: false }
    this.#run = run
    this.editor.clearErrors()
    showStatus('running', command === 'check' ? 'Checking…' : 'Proving…')
    this.#setBusy(true)
    sandbox.onMessage = (message) => run.isOver || this.#receive(run, message)
    void sandbox.lost.then((reason) => this.#abandon(run, reason))
    const request = { type: 'run', command, file, source, options: elements.options.value } as const
    void this.save().finally(() => sandbox.send(request))
  }

  stop(): void {
    if (this.#run !== undefined) this.#abandon(this.#run, 'You stopped the run before it had a result.')
  }

  /** Marks the result as outdated if the model or the options differ from those that it is about. */
  noteChange(): void {
    const isOutdated = this.#run !== undefined && this.#run.input !== this.#input
    document.body.toggleAttribute('data-outdated', isOutdated)
  }

  get #input(): string {
    return JSON.stringify([this.editor.source, elements.options.value])
  }

  #receive(run: Run, message: FromWorker): void {
    if (message.type === 'progress') run.clock.update(String(message.text))
    else if (message.type === 'counterexample') run.results.addCounterexample(message.counterexample)
    else if (message.type === 'result') this.#finish(run, message.status, String(message.headline))
    else if (message.type === 'output') {
      run.hasViolation ||= message.kind === 'violation'
      run.results.addText(String(message.text), message.kind === 'error')
    }
  }

  #abandon(run: Run, reason: string): void {
    if (run.isOver) return
    run.sandbox.close()
    if (run.hasViolation) this.#finish(run, 'failed', 'Failed. The run ended early, after the violation in the report.')
    else this.#finish(run, 'undecided', `Unknown. ${reason}`)
  }

  #finish(run: Run, status: PageStatus, headline: string): void {
    run.isOver = true
    const elapsedMs = run.clock.stop()
    showStatus(status, headline)
    elements.progress.textContent = `${(elapsedMs / 1000).toFixed(1)} s`
    elements.progress.dataset.ms = String(elapsedMs)
    run.results.finish(status === 'failed')
    this.#setBusy(false)
    this.#spare = new Sandbox()
  }

  #setBusy(isBusy: boolean): void {
    const { check, prove, stop } = elements
    const hadFocus = [check, prove, stop].some((button) => button === document.activeElement)
    check.disabled = isBusy
    prove.disabled = isBusy
    stop.disabled = !isBusy
    if (hadFocus) (isBusy ? stop : check).focus({ preventScroll: true })
    setRunning(isBusy)
    this.noteChange()
  }
}
