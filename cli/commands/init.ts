/** `faultline init`: creates a project with a small protocol or async program, its properties, and a test. */
import { existsSync } from 'node:fs'
import { isAbsolute, join, relative } from 'node:path'
import type { FlagsOf, OutputFlags } from '../../runner/options/index.js'
import { shellCommand, UsageError } from '../../runner/platform/index.js'
import { PROJECT_TEMPLATES, type ProjectTemplate, scaffold } from '../init/scaffold.js'
import { expectEmptyFolder, filesToAdd, writeProjectFiles } from '../init/write-folder.js'
import type { INIT_OPTIONS } from '../options.js'
import { print, printJson } from '../print.js'
import { styleOf } from '../text/style.js'

type InitFlags = FlagsOf<typeof INIT_OPTIONS> & OutputFlags

export async function init(folder: string | undefined, flags: InitFlags): Promise<number> {
  const { from } = flags
  if (folder === undefined) throw new UsageError("missing required argument 'dir', as in faultline init my-protocol")
  const starter =
    from === undefined
      ? PROJECT_TEMPLATES[flags.async ? 'async' : flags.postgres ? 'postgres' : 'protocol']
      : (await import('../init/shipped-model.js')).shippedModelTemplate(from)
  const sources = existsSync(join(folder, 'package.json')) ? starter.sources?.() : undefined
  if (sources === undefined) expectEmptyFolder(folder)
  const files = sources === undefined ? scaffold(folder, starter) : filesToAdd(folder, sources)
  writeProjectFiles(folder, files)
  const names = [...files.keys()].sort()
  if (flags.json) printJson({ folder, files: names }, flags)
  else print(nextSteps(folder, names, starter, flags), flags)
  return 0
}

function nextSteps(folder: string, names: readonly string[], starter: ProjectTemplate, flags: OutputFlags): string {
  const { mark, colors } = styleOf(flags)
  const done = `${mark('valid')} ${folder}: ${[...new Set(names.map((name) => name.replace(/\/.*/, '/')))].join(', ')}\n`
  if (flags.quiet) return done
  const path = isAbsolute(folder) ? folder : relative('.', folder)
  const check = `npx faultline check ${starter.checkTarget}${starter.expectsViolations ? ' --expected' : ''}`
  const isNewProject = names.includes('package.json')
  const test = isNewProject ? 'npm test' : 'npx vitest run'
  return [
    done,
    'Next:',
    ...(path === '' ? [] : [`  ${shellCommand(['cd', path])}`]),
    isNewProject ? '  npm install' : `  npm install --save-dev ${[...starter.dependencies, 'vitest'].join(' ')}`,
    `  ${test.padEnd(check.length)}   ${colors.dim(starter.testSummary)}`,
    `  ${check}   ${colors.dim('the same from the command line')}`,
    '',
    isNewProject ? starter.nextStep : (starter.nextStepInProject ?? starter.nextStep),
    '',
  ].join('\n')
}
