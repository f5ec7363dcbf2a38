/** Lets the history checkers of an edited copy judge an operation that the copy has renamed. */
import { type History, HistoryError } from '../../checkers/history/index.js'
import type { HistoryChecker } from '../../checkers/index.js'
import { judgesWholeHistories, judgingWholeHistories } from '../../checkers/internal.js'
import { renamesOf } from '../../explore/verdicts/inherited/index.js'
import { isHistoryProperty } from '../../kernel/base/property-kinds/index.js'
import type { Suite } from '../../properties/kinds/index.js'

/** A checker knows the operations of its specification by name, and these names are not in the sources that the user edits. */
export function translateRenamedOperations(copy: Suite, original: Suite): void {
  const checked = copy.properties.filter(isHistoryProperty)
  if (checked.length === 0) return
  const formerNames = renamesOf(copy.protocol, original.protocol).operationNames
  if (formerNames.size === 0) return
  for (const property of checked) Object.assign(property, { checker: withFormerNames(property.checker, formerNames) })
}

/** The new names come first, because the user may have given the property a checker that knows them. */
function withFormerNames(checker: HistoryChecker, formerNames: ReadonlyMap<string, string>): HistoryChecker {
  const translate = (history: History): History =>
    history.map((event) => ({ ...event, f: formerNames.get(event.f) ?? event.f }))
  const translating: HistoryChecker = {
    ...checker,
    check(history, limits) {
      try {
        return checker.check(history, limits)
      } catch (error) {
        if (!(error instanceof HistoryError)) throw error
        return checker.check(translate(history), limits)
      }
    },
  }
  return judgesWholeHistories(checker) ? judgingWholeHistories(translating) : translating
}
