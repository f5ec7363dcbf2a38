/** From files to audit subjects. Fails closed: input that was not understood is an error or makes promises undecided. */
import { noSuchName } from '../../../kernel/base/index.js'
import { splitIntoUnits } from '../deploy/split.js'
import type { ConfigUnit } from '../deploy/unit.js'
import { noteAt } from '../files/entry.js'
import { ConfigFileSet, type SettingsLoader, splitPath } from '../files/file-set.js'
import { SettingsError } from '../files/limits.js'
import { type ConfigText, stripCommentLines } from '../files/text.js'
import { readerOf } from '../registry.js'
import { isVersionAtLeast } from '../setting.js'
import type { AuditSubject, Setup, SkippedFile } from '../subject.js'
import type { AnySystem, SettingsFile } from '../system.js'
import { type FileReading, readUnits, scanFiles } from './collect.js'
import { type ConfigPart, createPart, indexSettingNames, nameServer } from './reader.js'
import { isNamedAfterServer, SkippedFiles, type UnreadFile } from './skipped-files.js'
import { buildSubjects } from './subjects.js'

export interface SubjectOptions {
  readonly system?: AnySystem | undefined
  readonly version?: string | undefined
  /** Values that override the files. */
  readonly assumed?: Readonly<Record<string, string>>
  /** Tells whether to leave out a server, given as `file#name`. */
  readonly isExcluded?: (server: string) => boolean
  /** Opens files that the inputs include or mount. */
  readonly load?: SettingsLoader
  /** The files of a folder that could not be loaded. */
  readonly unread?: readonly UnreadFile[]
}

export interface AuditInput {
  readonly subjects: readonly AuditSubject[]
  readonly skipped: readonly SkippedFile[]
}

/** Files that usually lie beside relevant ones, so that a shell pattern picks them up. */
const COMPANION =
  /log4j|logback|^(zookeeper\.properties|trogdor\.conf|pg_(hba|ident)\.conf|Chart\.yaml|kustomization\.yaml)$|\.tf(vars)?$/

export function readSubjects(
  systems: readonly AnySystem[],
  files: readonly SettingsFile[],
  options: SubjectOptions = {},
): AuditInput {
  const { system, version } = options
  if (
    system !== undefined &&
    version !== undefined &&
    !(/^\d+(\.\d+)*$/.test(version) && isVersionAtLeast(version, system.versions.oldest))
  )
    throw new SettingsError(
      `expected a version of ${system.title} from ${system.versions.oldest} on (newest known: ${system.versions.newest}), got '${version}'`,
    )
  return new InputReader(systems, new ConfigFileSet(files, options.load), options).read()
}

/** Returns the effective settings of files that describe exactly one subject. */
export function setupOf(
  system: AnySystem,
  version: string,
  files: readonly SettingsFile[],
  assumed: Readonly<Record<string, string>> = {},
): Setup {
  const { subjects } = readSubjects([system], files, { system, version, assumed })
  if (subjects.length > 1)
    throw new SettingsError(`expected one configuration, got ${subjects.map(({ label }) => label).join(' and ')}`)
  return subjects[0]!.setup
}

class InputReader {
  readonly #excluded: SkippedFile[] = []
  readonly #syntaxErrors = new Map<string, SettingsError>()
  readonly #unitsByFile: ReadonlyMap<string, ConfigUnit[]>
  readonly #candidates: readonly AnySystem[]
  readonly #readings: FileReading[]

  constructor(
    private readonly systems: readonly AnySystem[],
    private readonly files: ConfigFileSet,
    private readonly options: SubjectOptions,
  ) {
    const units = splitIntoUnits(files, this.#syntaxErrors)
    this.#unitsByFile = Map.groupBy(units, ({ file }) => file)
    this.#candidates = options.system ? [options.system] : systems
    this.#readings = this.#candidates.flatMap((system) => readUnits(system, units, files, false))
    this.#readings.push(...this.#candidates.flatMap((system) => scanFiles(system, units, files)))
  }

  read(): AuditInput {
    const { files, options } = this
    const { version, assumed = {} } = options
    this.#checkNamedFiles()
    const isFolder = files.inputs.length > 0 && files.inputs.every(({ file }) => files.isDiscovered(file))
    // Recovering from an invalid file may skip it, so the skipped files are known only afterwards.
    const readable = this.#candidates.map((system) => ({ system, parts: this.#partsOf(system) }))
    const unparsed = [...this.#syntaxErrors].map(([file, { message }]) => ({
      file,
      reason: message,
      readText: () => files.get(file)?.text,
    }))
    const skippedFiles = new SkippedFiles(this.#candidates, [...unparsed, ...(options.unread ?? [])], assumed)
    const all = readable.map(({ system, parts }) => ({
      system,
      parts: this.#withoutExcluded([...parts, ...skippedFiles.serversOf(system, parts)]),
    }))
    const having = (test: (part: ConfigPart) => boolean): typeof all =>
      all.filter(({ parts }) => parts.some((part) => part.role !== 'ignored' && test(part)))
    const certain = files.inputs.length === 0 && options.system ? all : having(({ isIncidental }) => !isIncidental)
    const found = certain.length > 0 || (isFolder && !options.system) ? certain : having(() => true)
    if (found.length === 0 && !isFolder) throw this.#refuse(files.inputs)
    const names = found.flatMap(({ system }) => [...indexSettingNames(system.settings).keys()])
    const unknownName = Object.keys(assumed).find((name) => !names.includes(name))
    if (unknownName !== undefined && found.length > 0)
      throw new SettingsError(
        noSuchName('setting', unknownName, names, {
          where: `of ${found.map(({ system }) => system.title).join(' or ')} that a promise depends on`,
        }),
      )
    const isDetected = options.system === undefined
    const subjects = found
      .flatMap(({ system, parts }) =>
        buildSubjects(parts, { system, version, assumed, files, isDetected, isOnlySystem: found.length === 1 }),
      )
      .map((subject) => skippedFiles.withHazards(subject))
    const used = new Set(subjects.flatMap((subject) => subject.files))
    const skipped = files.inputs
      .filter((source) => !used.has(source.file) && !files.included.has(source))
      .map(({ file }): SkippedFile => {
        const reason = this.#syntaxErrors.get(file)?.message
        // The templates of a chart are never valid YAML.
        return reason
          ? { file, reason, isUnreadable: !splitPath(file).includes('templates') }
          : { file, reason: 'no setting was read from it' }
      })
    return { subjects, skipped: [...this.#excluded, ...skipped] }
  }

  /** Every file that the user named must be understood. */
  #checkNamedFiles(): void {
    const { files } = this
    const byFile = Map.groupBy(this.#readings, ({ source }) => source.file)
    const recognised = [...new Set(this.#readings.map(({ system }) => system))]
    for (const source of files.inputs.filter(({ file }) => !files.isDiscovered(file))) {
      const [readings, units] = [byFile.get(source.file) ?? [], this.#unitsByFile.get(source.file) ?? []]
      const failed = readings.find(({ error }) => error)
      if (this.#syntaxErrors.has(source.file)) throw this.#syntaxErrors.get(source.file)
      if (failed)
        throw new SettingsError(`${failed.error!.message}\nCorrect the file, or ${readerOf(failed.system).hint}.`)
      if (readings.length > 0 || files.included.has(source) || COMPANION.test(source.name)) continue
      const forced = (recognised.length > 0 ? recognised : this.#candidates).flatMap((system) =>
        readUnits(system, units, files, true),
      )
      const valid = this.#findOwner(source) === undefined ? forced.filter(({ error }) => !error) : []
      if (new Set(valid.map(({ system }) => system)).size === 1) this.#readings.push(...valid)
      else if (units.length === 0 || !units.every(({ platform }) => platform === 'kubernetes'))
        throw this.#refuse([source], forced[0]?.error)
    }
    const order = new Map(files.inputs.map(({ file }, i) => [file, i]))
    this.#readings.sort((a, b) => (order.get(a.source.file) ?? 0) - (order.get(b.source.file) ?? 0))
  }

  #partsOf(system: AnySystem): ConfigPart[] {
    return this.#readings
      .filter((reading) => reading.system === system && !this.files.included.has(reading.source))
      .flatMap(({ unit, error, parts: own }) => (error ? this.#recover(system, unit!, error) : own))
  }

  #withoutExcluded(parts: readonly ConfigPart[]): ConfigPart[] {
    const { options } = this
    const excluded = parts.filter((part) => part.role === 'server' && options.isExcluded?.(nameServer(part)))
    this.#excluded.push(...excluded.map((part) => ({ file: nameServer(part), reason: 'excluded' })))
    // Each override file repeats the services of its base file that it does not change.
    const distinct = Map.groupBy(parts, (part) => (part.platform === 'compose' ? JSON.stringify(part) : part))
    return [...distinct.values()].map(([part]) => part!).filter((part) => !excluded.includes(part))
  }

  /** An invalid file in a folder is skipped, unless it is evidently a server's: that server is undecided. */
  #recover(system: AnySystem, unit: ConfigUnit, error: SettingsError): ConfigPart[] {
    const { name, text } = unit.source
    const scope = unit.platform && { kind: 'server' as const, name: unit.name }
    if (unit.type !== 'text' || isNamedAfterServer(system, name) || /^!?include(dir)? .*\.co?nf/m.test(text))
      return [createPart(unit, 'server', [noteAt(unit, { unsupported: error.message })], { scope })]
    this.#syntaxErrors.set(unit.file, error)
    return []
  }

  /** Finds a system other than the named one to which a file belongs. */
  #findOwner({ file }: ConfigText): AnySystem | undefined {
    const units = this.#unitsByFile.get(file) ?? []
    return this.systems.find(
      (system) =>
        !this.#candidates.includes(system) && readUnits(system, units, this.files, false).some(({ error }) => !error),
    )
  }

  #refuse(sources: readonly ConfigText[], cause?: SettingsError): SettingsError {
    const { system } = this.options
    const names = sources.length > 3 ? `${sources.length} files` : sources.map(({ file }) => file).join(', ')
    if (sources.every(({ text }) => stripCommentLines(text).trim() === ''))
      return new SettingsError(
        `expected settings in ${names}, got an empty file or only comments: leave it out (to audit the defaults, name only the system)`,
      )
    if (system === undefined) {
      const known = this.systems.map(({ name, files }) => `  ${name}: ${files}`).join('\n')
      return new SettingsError(
        `expected settings of a system that is known, got none in ${names} (name the system: faultline audit <system>@<version> <file…>)\n${known}`,
      )
    }
    const owner = sources.length === 1 ? this.#findOwner(sources[0]!) : undefined
    if (owner)
      return new SettingsError(
        `expected settings of ${system.title}, got those of ${owner.title} in ${names} (audit it by itself: faultline audit ${owner.name} <file>)`,
      )
    return new SettingsError(
      `${cause?.message ?? `expected settings of ${system.title}, got none that can be read in ${names}`}: ${readerOf(system).hint}, or give the values with --assume name=value`,
    )
  }
}
