/** Turns the arguments of `faultline audit` into the subjects to judge. */
import { existsSync } from 'node:fs'
import { relative, sep } from 'node:path'
import picomatch from 'picomatch'
import { expectKnownFaults, type FaultBudgets } from '../../../runner/loading/index.js'
import { redactUrl, UsageError, unknownName } from '../../../runner/platform/index.js'
import { type AnySystem, type AuditSubject, readSubjects, SettingsError, type SkippedFile, systems } from '../index.js'
import { loadAuditFiles, loadReferencedFiles } from './files.js'
import type { AuditFlags } from './options.js'

export interface AuditPlan {
  /** Grouped by system. Empty if a folder has no known system. */
  readonly subjects: readonly AuditSubject[]
  readonly skipped: readonly SkippedFile[]
  readonly faults: FaultBudgets
  /** Absent: all promises that apply. */
  readonly required: readonly string[] | undefined
}

export function auditPlan(words: readonly string[], flags: AuditFlags): AuditPlan {
  const { system, version: named, paths } = parseTarget(words)
  // The reference describes one version, and says which.
  const version = named ?? (flags.markdown ? system?.versions.newest : undefined)
  const required = flags.require
    ?.split(',')
    .map((name) => name.trim())
    .filter(Boolean)
  if (flags.markdown && (paths.length > 0 || flags.json || flags.html !== undefined))
    throw new UsageError('expected --markdown with a system alone, got files, --json or --html as well')
  if (required?.length === 0) throw new UsageError('expected --require with names of promises, got none')
  expectKnownFaults(flags.faults)
  const assumed = { ...(flags.markdown ? system?.example : {}), ...parseAssumptions(flags.assume) }
  try {
    const isExcluded = createExclusion(flags.exclude ?? [], paths)
    const loaded = loadAuditFiles(paths, isExcluded)
    const options = { system, version, assumed, isExcluded, load: loadReferencedFiles, unread: loaded.unread }
    const isEmpty = paths.length > 0 && loaded.files.length === 0
    const { subjects, skipped } = isEmpty ? { subjects: [], skipped: [] } : readSubjects(systems, loaded.files, options)
    expectKnownPromises([...(required ?? []), ...(flags.show === undefined ? [] : [flags.show])], subjects)
    const used = new Set(subjects.flatMap(({ files }) => files))
    return {
      subjects,
      skipped: [...skipped, ...loaded.skipped.filter(({ file }) => !used.has(file))],
      faults: flags.faults,
      required,
    }
  } catch (error) {
    throw error instanceof SettingsError ? new UsageError(error.message) : error
  }
}

/** A glob is relative to the working directory or an audited folder. One without a slash matches at any depth. */
function createExclusion(globs: readonly string[], roots: readonly string[]): (path: string) => boolean {
  if (globs.includes('')) throw new UsageError('expected --exclude with a glob, got an empty one')
  const patterns = globs.map((glob) => glob.replace(/\/+$/, '').replace(/^(?!.*\/)/, '**/'))
  const matches = picomatch(patterns, { dot: true })
  return (path) => ['.', ...roots].some((root) => matches(relative(root, path).replaceAll(sep, '/')))
}

function parseTarget(words: readonly string[]): {
  system?: AnySystem
  version?: string | undefined
  paths: readonly string[]
} {
  const [first = '', ...paths] = words
  const [name = '', version] = first.split('@')
  const system = systems.find((each) => each.name === name.toLowerCase())
  if (system !== undefined) return { system, version, paths }
  if (existsSync(first)) return { paths: words }
  throw /[./\\]/.test(name)
    ? new UsageError(`expected a settings file, got ${redactUrl(first)}: there is no such file`)
    : unknownName(
        'system',
        name,
        systems.map((each) => each.name),
      )
}

function expectKnownPromises(wanted: readonly string[], subjects: readonly AuditSubject[]): void {
  const audited = subjects.length === 0 ? systems : [...new Set(subjects.map(({ setup }) => setup.system))]
  const names = [...new Set(audited.flatMap(({ promises }) => promises.map(({ name }) => name)))]
  const unknown = wanted.find((name) => !names.includes(name))
  if (unknown !== undefined)
    throw unknownName('promise', unknown, names, { where: `of ${audited.map(({ title }) => title).join(' or ')}` })
}

function parseAssumptions(given: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    given.map((each) => {
      const at = each.indexOf('=')
      if (at <= 0) throw new UsageError(`expected --assume name=value, got ${redactUrl(each)}`)
      return [each.slice(0, at).trim(), each.slice(at + 1).trim()]
    }),
  )
}
