/** Orders the SQL files of a folder by their versions, across its subfolders. */
import { basename } from 'node:path'
import { ModelError } from '../../../../kernel/index.js'

const VERSION = /^V?(\d+(?:[._-]\d+)*)/
const FLYWAY_VERSIONED = /^V\d[\d._]*__/
/** Flyway's file name patterns, in execution order. */
const FLYWAY_PHASES = [/^beforeMigrate(__|\.)/, FLYWAY_VERSIONED, /^R__/, /^afterMigrate(__|\.)/]

/** Numbers compare by value, and a shorter version comes first: `V1__a`, `V1_1__b`, `V1.2__c`, `V10__d`. */
const sortKeyOf = (segment: string): string =>
  segment
    .replace(VERSION, (_, version: string) => `${version.replace(/\D/g, '.')} `)
    .replace(/\d+/g, (digits) => digits.padStart(24, '0'))

const sortedBy = (names: readonly string[], keyOf: (name: string) => string): string[] =>
  names.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))

const unknownOrder = (name: string): ModelError =>
  new ModelError(
    'postgres',
    `cannot tell when to run ${name} in setup. List the URLs of the files or subfolders in their order, or give the command that runs them`,
  )

function flywayKeyOf(name: string): string {
  const phase = FLYWAY_PHASES.findIndex((pattern) => pattern.test(basename(name)))
  if (phase < 0) throw unknownOrder(name)
  return `${phase} ${sortKeyOf(basename(name))}`
}

/** A folder without a version only groups files. */
function partsOf(name: string): { readonly group: string; readonly segments: readonly string[] } {
  const folders = name.split(/[/\\]/).slice(0, -1)
  return {
    group: folders.filter((folder) => !VERSION.test(folder)).join('/'),
    segments: [...folders.filter((folder) => VERSION.test(folder)), basename(name)],
  }
}

/** Sorts relative paths by version. Throws if the names do not determine the order. */
export function orderMigrations(names: readonly string[]): string[] {
  if (names.some((name) => FLYWAY_VERSIONED.test(basename(name)))) return sortedBy(names, flywayKeyOf)
  const hasGroups = new Set(names.map((name) => partsOf(name).group)).size > 1
  const groupOfVersion = new Map<string, string>()
  for (const name of hasGroups ? names : []) {
    const { group, segments } = partsOf(name)
    const version = segments.flatMap((segment) => VERSION.exec(segment)?.[1]?.split(/\D/).map(Number) ?? []).join()
    if (version === '' || (groupOfVersion.get(version) ?? group) !== group) throw unknownOrder(name)
    groupOfVersion.set(version, group)
  }
  return sortedBy(names, (name) => partsOf(name).segments.map(sortKeyOf).join('/'))
}
