/** The files that a URL of `setup` names. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, sep } from 'node:path'
import { decodeFile } from '../../../../../checkers/history/bytes/index.js'
import { ModelError } from '../../../../../kernel/index.js'
import { COMMAND_ADVICE } from './steps.js'

const SQL_FILE = /\.(sql|ddl|psql|pgsql)$/i
/** Lines with which pg_dump guards its output for psql. */
const PSQL_GUARD = /^\\(un)?restrict \S+\r?$/gm

export class MigrationFolder {
  readonly sqlNames: readonly string[]
  private readonly texts = new Map<string, string>()

  /** `names` are the sorted relative paths of its files, with forward slashes. */
  private constructor(
    readonly path: string,
    readonly names: readonly string[],
    /** False if the URL names one file of the folder. */
    readonly isWhole = true,
  ) {
    this.sqlNames = names.filter((name) => SQL_FILE.test(name))
  }

  static ofDirectory(path: string): MigrationFolder {
    const names = readdirSync(path, { recursive: true, encoding: 'utf8' }).map((name) => name.replaceAll(sep, '/'))
    const isFile = (name: string): boolean => !statSync(join(path, name), { throwIfNoEntry: false })?.isDirectory()
    return new MigrationFolder(path, names.filter(isFile).sort())
  }

  static ofFile(path: string): MigrationFolder {
    return new MigrationFolder(dirname(path), [basename(path)], false)
  }

  subfolder(name: string): MigrationFolder {
    const names = this.names.flatMap((each) => (each.startsWith(`${name}/`) ? each.slice(name.length + 1) : []))
    return new MigrationFolder(join(this.path, name), names)
  }

  /** The SQL files whose paths match, in code point order. */
  matching(pattern: RegExp): string[] {
    return this.sqlNames.filter((name) => pattern.test(name))
  }

  /** Also finds what `names` lacks, such as a file of the parent folder. */
  exists(name: string): boolean {
    return existsSync(join(this.path, name))
  }

  sourceOf(name: string): string {
    return relative('.', join(this.path, name)) || '.'
  }

  read(name: string): string {
    if (!this.texts.has(name)) {
      const text = decodeFile(readFileSync(join(this.path, name)), this.sourceOf(name))
      this.texts.set(name, text.replace(PSQL_GUARD, ''))
    }
    return this.texts.get(name)!
  }

  /** The error for a file whose effect under its tool cannot be reproduced. `problem` follows the file's name. */
  refusal(name: string, problem: string, fix?: string): ModelError {
    const advice = fix === undefined ? `Instead, ${COMMAND_ADVICE}` : `${fix}, or ${COMMAND_ADVICE}`
    return new ModelError('postgres', `${this.sourceOf(name)} in setup ${problem}. ${advice}`)
  }
}
