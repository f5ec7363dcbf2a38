/** Orders the SQL files of a folder by their versions. */
import { basename } from 'node:path'
import { ModelError } from '../../../../../kernel/index.js'

const VERSION = /^V?(\d+(?:[._-]\d+)*)/

/** Numbers compare by value, and a shorter version comes first: `V1__a`, `V1_1__b`, `V1.2__c`, `V10__d`. */
export const sortKeyOf = (segment: string): string =>
  segment
    .replace(VERSION, (_, version: string) => `${version.replace(/\D/g, '.')} `)
    .replace(/\d+/g, (digits) => digits.padStart(24, '0'))

export const sortedBy = (names: readonly string[], keyOf: (name: string) => string): string[] =>
  names.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))

export const unknownOrder = (name: string): ModelError =>
  new ModelError(
    'postgres',
    `cannot tell when to run ${name} in setup. List the URLs of the files or subfolders in their order, or give the command that runs them`,
  )

/** A folder without a version only groups files. */
function partsOf(name: string): { readonly group: string; readonly segments: readonly string[] } {
  const folders = name.split(/[/\\]/).slice(0, -1)
  return {
    group: folders.filter((folder) => !VERSION.test(folder)).join('/'),
    segments: [...folders.filter((folder) => VERSION.test(folder)), basename(name)],
  }
}

/** Sorts relative paths by version, across subfolders. Throws if the names do not determine the order. */
export function orderMigrations(names: readonly string[]): string[] {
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

/** By the leading number, and then as text. Names without a number come last. */
export const byLeadingNumber = (names: readonly string[]): string[] =>
  sortedBy(names, (name) => `${/^\d+/.exec(name)?.[0].padStart(24, '0') ?? '~'} ${name}`)
