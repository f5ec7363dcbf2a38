/** The result pane: the text report, and the viewer of each counterexample. */
import type { Counterexample } from '../messages.js'
import type { Editor } from './editor.js'
import { elements } from './elements.js'
import type { Sandbox } from './sandbox.js'

const { views, showDiagram, showReport, counterexamples: choice, download, diagram, report } = elements

function showView(isDiagram: boolean): void {
  diagram.hidden = !isDiagram
  report.hidden = isDiagram
  showDiagram.setAttribute('aria-pressed', String(isDiagram))
  showReport.setAttribute('aria-pressed', String(!isDiagram))
}

/** The results of one run. Creating it clears the pane. */
export class Results {
  readonly #counterexamples: Counterexample[] = []
  readonly #citation: RegExp
  /** The text that was checked. Line numbers mean nothing in another. */
  readonly #source: string
  #hasMarkedError = false

  constructor(
    private readonly sandbox: Sandbox,
    private readonly editor: Editor,
    private readonly file: string,
    private readonly checkAgain: () => void,
  ) {
    this.#citation = new RegExp(`(${file.replaceAll('.', '\\.')}:\\d+)`)
    for (const element of [report, diagram, choice]) element.replaceChildren()
    this.#source = editor.source
    editor.showStep(undefined)
    views.hidden = true
    showView(false)
    showDiagram.onclick = () => showView(true)
    showReport.onclick = () => showView(false)
    choice.onchange = () => this.#open(choice.selectedIndex, true)
  }

  /** As in a terminal, `file:line` becomes a link. */
  addText(text: string, isError: boolean): void {
    const parts = text.split(this.#citation)
    const lineOf = (citation: string): number => Number(citation.split(':')[1])
    const block = Object.assign(document.createElement('div'), { className: isError ? 'error' : '' })
    for (const [i, part] of parts.entries()) {
      const link = Object.assign(document.createElement('button'), { textContent: part })
      link.onclick = () => this.editor.goTo(lineOf(part))
      block.append(i % 2 === 0 ? part : link)
    }
    report.append(block)
    if (!isError || parts[1] === undefined || this.#hasMarkedError) return
    this.#hasMarkedError = true
    this.editor.markError(lineOf(parts[1]), text.trim())
  }

  addCounterexample(counterexample: Counterexample): void {
    this.#counterexamples.push(counterexample)
    choice.append(new Option(counterexample.label))
    choice.hidden = choice.length === 1
  }

  /** The diagram comes first only if it is the reason for the result. */
  finish(hasFailed: boolean): void {
    if (this.#counterexamples.length === 0) return
    views.hidden = false
    this.#open(0, hasFailed)
  }

  #open(index: number, isShown: boolean): void {
    const counterexample = this.#counterexamples[index]!
    const frame = document.createElement('iframe')
    frame.title = 'The counterexample'
    // The explorer needs the event `submit`. The frame's policy still forbids sending a form anywhere.
    frame.sandbox.add('allow-scripts', 'allow-downloads', 'allow-forms')
    frame.src = counterexample.page === 'machine' ? 'machine.html' : 'trace.html'
    const start = (): void => {
      const { port1, port2 } = new MessageChannel()
      if (counterexample.hasStepper) this.sandbox.send({ type: 'step', index }, [port1])
      const { theme } = document.documentElement.dataset
      frame.contentWindow?.postMessage({ counterexample, theme }, '*', counterexample.hasStepper ? [port2] : [])
    }
    frame.addEventListener('load', start, { once: true })
    window.onmessage = ({ source, data }) => {
      if (source !== frame.contentWindow) return
      if (data === 'check') this.checkAgain()
      else if (this.editor.source === this.#source)
        this.editor.showStep(counterexample.code[Number(data.step) - 1] ?? undefined)
    }
    diagram.replaceChildren(frame)
    URL.revokeObjectURL(download.href)
    download.href = URL.createObjectURL(new Blob([counterexample.trace], { type: 'application/json' }))
    download.download = this.file.replace(/\.\w+$/, '.trace.json')
    showView(isShown)
  }
}
