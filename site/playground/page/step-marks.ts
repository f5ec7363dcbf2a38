/** Marks in the editor the lines and conditions of the selected step. An edit removes them, since they describe the old text. */
import { StateEffect, StateField, type Text } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import { conditionText, type StepCode } from '../../../traces/code.js'

export const markStep = StateEffect.define<StepCode | undefined>()

/** A model can forge `code`. Its conditions become an attribute, which the style sheet shows as text. */
function marksOf({ lines, conditions }: StepCode, doc: Text): DecorationSet {
  const numbers = Object.values(lines)
    .flat()
    .filter((line) => Number.isInteger(line) && line >= 1 && line <= doc.lines)
  const marks = numbers.map((line) => {
    const texts = conditions.filter((each) => each.line === line).map(conditionText)
    const attributes = texts.length === 0 ? {} : { 'data-conditions': texts.join('\n') }
    return Decoration.line({ class: 'ran', attributes }).range(doc.line(line).from)
  })
  return Decoration.set(marks, true)
}

export const stepMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, docChanged, newDoc }) {
    const effect = effects.findLast((each) => each.is(markStep))
    if (effect === undefined) return docChanged ? Decoration.none : marks
    return effect.value === undefined ? Decoration.none : marksOf(effect.value, newDoc)
  },
  provide: (field) => EditorView.decorations.from(field),
})
