/** The flags that say what pages may show of the model. */
import type { FlagsOf, SOURCE_OPTION } from '../../runner/options/index.js'

/** `--no-source` overrides `--embed-data`. */
export interface SourceFlags extends FlagsOf<typeof SOURCE_OPTION> {}
