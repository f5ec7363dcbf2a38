/** The editor: CodeMirror for TypeScript, with errors marked at their lines. */
import { closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { javascript } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language'
import { lintGutter, setDiagnostics } from '@codemirror/lint'
import { searchKeymap } from '@codemirror/search'
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view'
import { classHighlighter } from '@lezer/highlight'
import type { StepCode } from '../../../traces/code.js'
import { markStep, stepMarks } from './step-marks.js'

export class Editor {
  readonly #view: EditorView

  constructor(parent: HTMLElement, onChange: () => void) {
    this.#view = new EditorView({
      parent,
      extensions: [
        lineNumbers(),
        lintGutter(),
        history(),
        stepMarks,
        drawSelection(),
        highlightActiveLine(),
        indentOnInput(),
        bracketMatching(),
        closeBrackets(),
        javascript({ typescript: true }),
        syntaxHighlighting(classHighlighter),
        // The page uses Mod-Enter for Check. Tab is left to move the focus.
        keymap.of([{ key: 'Mod-Enter', run: () => true }]),
        keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...searchKeymap, ...historyKeymap]),
        EditorView.contentAttributes.of({ 'aria-label': 'The model, in TypeScript', tabindex: '0' }),
        EditorView.updateListener.of(({ docChanged }) => docChanged && onChange()),
      ],
    })
  }

  get source(): string {
    return this.#view.state.doc.toString()
  }

  /** The replacement can be undone. */
  set source(insert: string) {
    const changes = { from: 0, to: this.#view.state.doc.length, insert }
    this.#view.dispatch({ changes, selection: { anchor: 0 }, scrollIntoView: true })
    this.clearErrors()
  }

  clearErrors(): void {
    this.#view.dispatch(setDiagnostics(this.#view.state, []))
  }

  markError(line: number, message: string): void {
    const { from, to, text } = this.#lineAt(line)
    const indent = text.length - text.trimStart().length
    const marking = setDiagnostics(this.#view.state, [{ from: from + indent, to, severity: 'error', message }])
    this.#view.dispatch(marking, { effects: EditorView.scrollIntoView(from, { y: 'center' }) })
  }

  /** Marks the code of a step and scrolls to it, or removes the marks. */
  showStep(code: StepCode | undefined): void {
    const line = code && this.#lineAt(Number((code.decidedBy ?? code.location).line))
    const scroll = line ? [EditorView.scrollIntoView(line.from, { y: 'nearest', yMargin: 80 })] : []
    this.#view.dispatch({ effects: [markStep.of(code), ...scroll] })
  }

  goTo(line: number): void {
    const anchor = this.#lineAt(line).from
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) })
    this.#view.focus()
  }

  #lineAt(line: number): { readonly from: number; readonly to: number; readonly text: string } {
    const { doc } = this.#view.state
    return doc.line(Math.min(Math.max(line, 1), doc.lines))
  }
}
