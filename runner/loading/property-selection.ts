/** The meaning of the option `property`. */
import { isSafety } from '../../kernel/base/property-kinds/index.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'

/** Selects every safety property, unless the suite has a property of this name. */
export const ALL_SAFETY = 'safety'

export const selectsAllSafety = ({ properties }: Suite, wanted: string | undefined): boolean =>
  wanted === ALL_SAFETY && properties.every(({ name, title }) => name !== wanted && title !== wanted)

/** A name or a title, or several if the flag is repeated. */
type PropertySelection = string | readonly string[] | undefined

export const selectedNames = (wanted: PropertySelection): readonly string[] => [wanted ?? []].flat()

/** Replaces a property's title with its name. */
export function resolveTitle({ properties }: Suite, wanted: string): string {
  if (properties.some(({ name }) => name === wanted)) return wanted
  return properties.find(({ title }) => title === wanted)?.name ?? wanted
}

/** Whether the selection has this very property, as opposed to all of its kind. */
export const isSelectedByName = (suite: Suite, wanted: PropertySelection, name: string): boolean =>
  selectedNames(wanted).some((each) => resolveTitle(suite, each) === name)

export function selectorFor(suite: Suite, wanted: PropertySelection): (property: AnyProperty) => boolean {
  const hasAllSafety = selectedNames(wanted).some((each) => selectsAllSafety(suite, each))
  return (property) =>
    wanted === undefined || (hasAllSafety && isSafety(property)) || isSelectedByName(suite, wanted, property.name)
}
