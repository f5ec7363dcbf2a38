/** The options of `replay` and `shrink`. */
import { TIME_OPTION } from '../options/across-commands.js'
import { type FlagsOf, flagOnly, option } from '../options/declare.js'
import { ALL_MODES, defineModes } from '../options/modes.js'
import { optionTypes } from '../options/option-types.js'

const { boolean, folder, integer, path, pathAs } = optionTypes

export const MODEL_OPTION = {
  modelFile: option(path, 'use this model file instead of the one that the trace names'),
}

export const REPLAY_OPTIONS = {
  ...MODEL_OPTION,
  against: flagOnly(pathAs('variant'), 'replay it on this protocol too, and show the first step at which they differ'),
}

export const REPLAY_MODES = defineModes({
  options: REPLAY_OPTIONS,
  labels: { default: null, against: '--against' },
  select: ({ against }) => [against === undefined ? 'default' : 'against'],
  scopes: { modelFile: ALL_MODES, against: { in: ['against'] } },
})

export const SHRINK_OPTIONS = {
  ...MODEL_OPTION,
  states: option(integer(0, 1e9), 'maximum states of the search for a shorter trace; 0 skips it', {
    defaultText: 200_000,
  }),
  /** Write the result to this folder. Default: no file is written. */
  out: option(folder, 'where to write the result', { defaultText: 'beside the trace' }),
  inPlace: option(boolean, 'write the result over the trace', { conflicts: { out: true } }),
  ...TIME_OPTION,
}

export interface ShrinkFlags extends FlagsOf<typeof SHRINK_OPTIONS> {}
