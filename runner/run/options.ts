/** The options of `run`. */
import { PAGE_OPTION, SEED_OPTION, SOURCE_OPTION, TARGET_OPTIONS, TIME_OPTION } from '../options/across-commands.js'
import { described, type FlagsOf, flagOnly, inGroup } from '../options/declare.js'
import { optionTypes } from '../options/option-types.js'

const { folder, integer, textAs } = optionTypes
const { config, faults, bounds, modelFile } = TARGET_OPTIONS

export const RUN_OPTIONS = {
  ...inGroup('What to run', {
    config,
    ...SEED_OPTION,
    until: flagOnly(textAs('name'), 'stop as soon as this `sometimes` is reached'),
    runs: flagOnly(integer(1, 10_000), 'write this many different runs as traces', { default: 1 }),
    depth: flagOnly(integer(1, 1e6), 'maximum steps per run', { defaultText: '200, or more for a long workload' }),
    faults,
    bounds,
    modelFile,
  }),
  ...TIME_OPTION,
  ...inGroup('Files', {
    html: described(PAGE_OPTION.html, 'also write the run as an HTML page'),
    out: flagOnly(folder, 'write each run to this folder as a trace', {
      defaultText: 'faultline-traces, for a violation or several runs',
    }),
  }),
  ...SOURCE_OPTION,
}

export interface RunFlags extends FlagsOf<typeof RUN_OPTIONS> {}
