/**
 * Finds the target of this check on which a saved failure is to be replayed. The folder `.faultline/` is shared by all
 * checks of a project, so an entry may belong to none of the targets, and is then left alone. One that names a
 * protocol, configuration or property which no longer exists is reported as unusable.
 */

import { basename, resolve } from 'node:path'
import type { BudgetName } from '../../../kernel/base/events/index.js'
import { noSuchName } from '../../../kernel/base/index.js'
import { canonicalText, catchModelError, type Json, ModelError, protocolName, toJson } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { isAssertionsProperty } from '../../../properties/internal.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { findViolatedSuite } from '../../loading/suite-of-trace.js'
import { configName, suitesOf, type Target } from '../../loading/targets.js'
import { traceName } from '../../platform/file-names.js'
import { allProperties } from '../target-outcome.js'
import { type DatabaseEntry, modelFileOf } from './entries.js'

/**
 * The target to replay an entry on (`undefined` if it is not part of this check), or the reason why the entry is
 * unusable.
 */
type Match = { readonly target: Target | undefined } | { readonly problem: string }

export async function matchTarget(entry: DatabaseEntry, targets: readonly Target[]): Promise<Match> {
  const misnamed = nameMismatch(entry, targets)
  if (misnamed !== undefined) return { problem: misnamed }
  const relative = modelFileOf(entry)
  const file = relative === null ? null : resolve(relative)
  // Do not run user code that this check did not name.
  if (file !== null && !targets.some(({ reference }) => reference.file === file)) return { target: undefined }
  const { trace } = entry
  const suites = [...(await suitesOf(file, trace.protocol)).values()]
  const problem = modelMismatch(entry, suites)
  if (problem !== undefined) return { problem }
  const violated = findViolatedSuite(trace, suites)
  const target = targets.find(
    (candidate) =>
      candidate.suite === (violated ?? candidate.suite) &&
      candidate.reference.file === file &&
      candidate.protocol.name === trace.protocol &&
      candidate.protocol.variant === trace.variant &&
      isSettingOf(candidate, entry) &&
      (isAssertionsProperty(candidate.suite, trace.property.name) ||
        allProperties(candidate).some(({ name }) => name === trace.property.name)),
  )
  return { target }
}

/** Reports an entry whose file name refers to one of the targets but whose trace does not. */
function nameMismatch({ file, trace }: DatabaseEntry, targets: readonly Target[]): string | undefined {
  const { protocol, variant, config, property } = trace
  const fileName = basename(file, '.json')
  const named = targets.flatMap((target) =>
    target.properties.map(({ name }) => traceName(target.name, configName(target), name)),
  )
  const claimed = [fileName, fileName.replace(/-\d+$/, '')].find((name) => named.includes(name))
  if (claimed === undefined || config.name === null || trace.origin.raised !== undefined) return undefined
  const own = traceName(protocolName({ name: protocol, variant }), config.name, property.name)
  return own === claimed || own === fileName
    ? undefined
    : `expected ${file} to hold a failure of ${claimed}, got ${own}`
}

/** Reports a protocol, configuration, field or property of the entry that the model no longer has. */
function modelMismatch({ file, trace }: DatabaseEntry, suites: readonly Suite[]): string | undefined {
  const { protocol, variant, config, property } = trace
  const name = protocolName({ name: protocol, variant })
  const protocols = (suite: Suite) => [suite.protocol, ...suite.variants.map((bug) => bug.protocol)]
  const own = suites.filter((suite) =>
    protocols(suite).some((known) => known.name === protocol && known.variant === variant),
  )
  const all = suites.flatMap(protocols)
  if (own.length === 0) return noSuchName('protocol', name, all.map(protocolName), { where: `(named in ${file})` })
  const where = { where: `of ${name} (named in ${file})` }
  const configs = Object.keys(own[0]!.protocol.definition.configs)
  if (config.name !== null && !configs.includes(config.name)) return noSuchName('config', config.name, configs, where)
  const unknown = config.name === null ? unknownField(config.value, own[0]!) : undefined
  if (unknown !== undefined)
    return noSuchName('field', unknown.got, unknown.known, { where: `in configs of ${name} (named in ${file})` })
  // Several suites of a file may share a protocol.
  const properties = own.flatMap((suite) => suite.properties)
  const applies = properties.some(
    ({ name: known, only }) =>
      known === property.name && (config.name === null || (only?.includes(config.name) ?? true)),
  )
  const names = properties.map((known) => known.name)
  return applies || isAssertionsProperty({ properties }, property.name)
    ? undefined
    : noSuchName('property', property.name, names, { where: `of ${name} that applies (named in ${file})` })
}

/** Finds a field of an unnamed configuration that the suite's configurations do not have. */
function unknownField(value: Json, { protocol }: Suite): { got: string; known: string[] } | undefined {
  const { configs, fields } = protocol.definition
  const known = Object.keys({ ...Object.values(configs)[0]!, ...fields })
  if (typeof value !== 'object' || value === null) return { got: JSON.stringify(value), known }
  const got = Object.keys(value).find((field) => !known.includes(field))
  return got === undefined ? undefined : { got, known }
}

export const isSameConfig = (one: string | object, other: string | object): boolean =>
  canonicalText(toJson(one)) === canonicalText(toJson(other))

/** A failure that needs raised bounds belongs to any target of its configuration that has them, also if the user has raised them. */
function isSettingOf(target: Target, entry: DatabaseEntry): boolean {
  const { raised } = entry.trace.origin
  if (raised === undefined) return target.raised === undefined && isConfigOf(target, entry)
  const { protocol, config, replacedBudgets: faults } = target
  if (!isSameConfig(raised.config, target.raised?.config ?? config) && (target.isWorld || !isConfigOf(target, entry)))
    return false
  const cluster = catchModelError(() => buildCluster(protocol, { config, ...(faults && { faults }) }))
  if (cluster instanceof ModelError) return false
  if (Object.entries(raised.nodes ?? {}).some(([field, value]) => Reflect.get(cluster.config, field) !== value))
    return false
  return Object.entries(raised.bounds).every(([name, value]) => cluster.budgets[name as BudgetName] >= value)
}

function isConfigOf({ config, protocol }: Target, { trace }: DatabaseEntry): boolean {
  if (typeof config === 'string') return trace.config.name === config
  const first = Object.values(protocol.definition.configs)[0]!
  if (trace.config.name !== null) return false
  const saved = { ...(trace.config.value as Readonly<Record<string, Json>>), ...trace.config.instead }
  // The model may have gained a field since the failure was saved. That is no mismatch, unless the user sets the field.
  return Object.entries(toJson({ ...first, ...config }) as Readonly<Record<string, Json>>).every(([field, value]) =>
    field in saved ? canonicalText(value) === canonicalText(saved[field]!) : !(field in config),
  )
}
