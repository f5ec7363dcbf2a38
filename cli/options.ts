/** The options of the commands that only the command line has. */
import {
  ALL_MODES,
  defineModes,
  flagOnly,
  inGroup,
  optionTypes,
  SOURCE_OPTION,
  TARGET_OPTIONS,
} from '../runner/options/index.js'
import { exportNames } from '../traces/export/index.js'

const { boolean, duration, folder, integer, outputFile, path, textAs } = optionTypes

export const INIT_OPTIONS = {
  service: flagOnly(textAs('entry'), 'add a check of the web service with this entry file to an existing project', {
    see: 'real-code/web-services.md',
  }),
  postgres: flagOnly(boolean, 'start from code that runs against a real PostgreSQL', {
    conflicts: { from: true, service: true },
    see: 'real-code/databases.md',
  }),
  async: flagOnly(boolean, 'start from async TypeScript that runs in a simulation', {
    conflicts: { postgres: true, from: true, service: true },
    see: 'real-code/async-code.md',
  }),
  from: flagOnly(textAs('protocol'), 'start from a copy of a built-in protocol and its suite, such as raft', {
    conflicts: { service: true },
    see: 'guide/variants.md#copying-the-sources',
  }),
}

export const LIST_OPTIONS = {
  modelFile: flagOnly(path, 'list the suites of this file'),
  markdown: flagOnly(boolean, 'print Markdown, with settings, bounds, expected violations and state counts', {
    conflicts: { json: true },
  }),
}

export const SHOW_OPTIONS = {
  html: flagOnly(outputFile('page'), 'write one HTML page instead'),
  ...inGroup('Options', SOURCE_OPTION),
  export: flagOnly(textAs('format'), `write it as ${exportNames.join(', ')}`, { see: 'topics/viewer.md' }),
  out: flagOnly(outputFile('export'), 'the file of the export', { defaultText: 'standard output' }),
}

export const SHOW_MODES = defineModes({
  options: SHOW_OPTIONS,
  labels: { default: null, export: '--export <format>' },
  select: (flags) => [flags.export === undefined ? 'default' : 'export'],
  scopes: {
    html: { in: ['default'], refusedIn: { export: true } },
    hasSource: ALL_MODES,
    embedData: ALL_MODES,
    export: { in: ['export'] },
    out: { in: ['export'], refusedIn: { default: true } },
  },
})

export const EXPLORE_OPTIONS = {
  ...TARGET_OPTIONS,
  property: flagOnly(optionTypes.text, 'the property to find a violation of', {
    group: 'What to check',
    defaultText: 'the one that catches the variant',
  }),
  port: flagOnly(integer(0, 65_535), 'the port of the page; 0 picks a free one', { default: 0 }),
  timeLimit: flagOnly(duration, 'timeout of each response of the model, such as 30s'),
  out: flagOnly(folder, 'where paths are saved as traces', { defaultText: 'faultline-traces' }),
}
