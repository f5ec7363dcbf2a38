/** Words for the properties that no mutant violates, in the text and on the page of `mutate`. */
import type { MutateOutput } from '../../runner/mutate/index.js'

export const UNVIOLATED_TITLE = 'Properties that no mutant was seen to violate'

export const UNVIOLATED_ADVICE =
  'A mutant that another property caught got at most a short check of them. To show that one can fail, plant a bug that it catches.'

export const unviolatedLines = ({ unviolatedProperties = [] }: MutateOutput): string[] =>
  unviolatedProperties.map(
    ({ name, title = name, plantedBug }) =>
      `'${title}'${plantedBug === undefined ? '' : ` (declared to catch the planted bug ${plantedBug})`}`,
  )
