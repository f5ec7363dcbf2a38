/** Reads Flink settings from its configuration files, SQL scripts and deployments. */

import type { DeployedServer } from '../deploy/server.js'
import { type ConfigUnit, flattenUnit } from '../deploy/unit.js'
import {
  type ConfigEntry,
  findEffective,
  noteAt,
  PRECEDENCE,
  productDefaults,
  renameEntry,
  type SettingLine,
  withRank,
} from '../files/entry.js'
import { unquoteValue } from '../files/properties.js'
import { readAssignmentOptions } from '../files/shell.js'
import { type ConfigText, parseText } from '../files/text.js'
import { nodeToEntry, nodeToText, selectText } from '../files/tree.js'
import { flattenYaml, isYamlOrJson } from '../files/yaml.js'
import {
  type ConfigPart,
  createKeyMatcher,
  createPart,
  createServerPart,
  indexSettingNames,
  parseVersionTag,
  type ReadContext,
  type SystemReader,
} from '../reading/reader.js'
import { isVersionAtLeast } from '../setting.js'
import { flinkSettings } from './settings.js'
import { readFlinkSql } from './sql.js'

const KNOWN = indexSettingNames(flinkSettings)
const CLUSTER_KEY =
  /^((job|task)manager\.(rpc|memory|heap|numberOf|bind)|parallelism\.default|state\.(backend|checkpoint)|execution\.checkpointing\.|restart-strategy)/
/** The names introduced in 1.20, each with its predecessor. */
const RENAMED = new Map([
  ['execution.checkpointing.dir', 'state.checkpoints.dir'],
  ['execution.checkpointing.storage', 'state.checkpoint-storage'],
])
const RESTART_STRATEGY = ['restart-strategy', 'restart-strategy.type']
const RESTART_ATTEMPTS = 'restart-strategy.fixed-delay.attempts'
const matchVariables = createKeyMatcher(
  [...KNOWN.keys(), ...RESTART_STRATEGY, RESTART_ATTEMPTS].filter((name) => CLUSTER_KEY.test(name)),
  /^flinkcfg/,
)
const matchBrokerLimit = createKeyMatcher(['transaction.max.timeout.ms'], /^kafka(cfg)?/)

/** `flink-conf.yaml` is not YAML: Flink splits each line at the first colon and space, and ignores lines that have none. */
const parseLegacy = (text: string): SettingLine[] =>
  text.split('\n').flatMap((row, i): SettingLine[] => {
    const content = row.replace(/#.*/, '').trim()
    const [, name, value] = /^(.+?): (.*)$/.exec(content) ?? []
    if (name !== undefined) return [{ name: name.trim(), text: unquoteValue(value!.trim()), line: i + 1 }]
    const [key = ''] = content.split(/[\s:=]/)
    return KNOWN.has(key)
      ? [
          {
            name: key,
            text: '',
            line: i + 1,
            remark: `Flink ignores the line of ${key}: it expects 'key: value' on one line`,
          },
        ]
      : []
  })

function readText(source: ConfigText): ConfigEntry[] {
  if (isYamlOrJson(source)) return flattenYaml(source)
  const remark = 'since 2.0 Flink reads config.yaml only: this file is judged as if it had been migrated'
  const notes = source.name.endsWith('flink-conf.yaml')
    ? [noteAt(source, { remark, appliesIn: (version) => isVersionAtLeast(version, '2.0') })]
    : []
  return [...notes, ...parseText(source, 'yaml', parseLegacy)]
}

/** A new name wins over the old one, but the Kafka connector prefers its old `sink.semantic`. */
function applyRenames(entry: ConfigEntry): ConfigEntry[] {
  const { name, text, rank = 0 } = entry
  const old = RENAMED.get(name)
  if (name === 'execution.runtime-mode' && /^batch$/i.test(text))
    return [noteAt(entry, { unsupported: 'batch execution, which takes no checkpoints, is not modelled' })]
  if (old === undefined) return [name === 'sink.semantic' ? { ...entry, rank: rank + 1 } : entry]
  return [
    { ...entry, rank: rank + 1, appliesIn: (version) => isVersionAtLeast(version, '1.20') },
    {
      ...entry,
      remark: `${name} has no effect before 1.20, where it is called ${old}`,
      appliesIn: (version) => !isVersionAtLeast(version, '1.20'),
    },
  ]
}

function readServer(server: DeployedServer): ConfigPart[] {
  const { env, args, pairs } = server
  const properties = env
    .filter(({ key }) => key === 'FLINK_PROPERTIES')
    .flatMap((node) => parseText(nodeToText(node), 'yaml', parseLegacy))
  const keepsState = selectText(server.root, 'job.upgradeMode') === 'last-state'
  const entries = [
    ...productDefaults(server, 'the operator', keepsState ? { 'execution.checkpointing.interval': '5min' } : {}),
    ...server.texts.filter(({ name }) => !name.endsWith('.sql')).flatMap(readText),
    ...pairs.flatMap((pair) => {
      const name = /^flinkConfiguration\.(.*)/.exec(pair.name)?.[1]
      return name === undefined ? [] : [renameEntry(pair, name)]
    }),
    ...withRank([...properties, ...matchVariables(env.map((node) => nodeToEntry(node)))], PRECEDENCE.env),
    ...readAssignmentOptions(args, '-D'),
  ]
  // A job takes its checkpoint settings from the client and the JobManager.
  const isWorker =
    args.some(({ text }) => /taskmanager(\.sh)?$/.test(text)) ||
    env.some(({ key, text }) => key === 'FLINK_MODE' && text === 'taskmanager')
  return [
    createServerPart(server, entries, { role: isWorker ? 'ignored' : 'server', version: parseVersionTag(server.tag) }),
  ]
}

function readUnit(unit: ConfigUnit, { isForced }: ReadContext): ConfigPart[] {
  const { name, text } = unit.source
  if (unit.type === 'container') {
    const limit = matchBrokerLimit(flattenUnit(unit))
    return limit.length > 0 ? [createPart(unit, 'overlay', limit, { isIncidental: true })] : []
  }
  if (unit.type === 'text' && (/\.sql$/i.test(name) || /^[ \t]*(CREATE\s+(TEMPORARY\s+)?TABLE\s|SET\s+')/im.test(text)))
    return isForced || /'connector'\s*=|\bSET\s+'?(execution|state)\./i.test(text) ? readFlinkSql(unit.source) : []
  if (!isForced && !/manager|parallelism|state|execution|restart-strategy|sink/.test(text)) return []
  const entries = unit.type === 'text' && name.endsWith('flink-conf.yaml') ? readText(unit.source) : flattenUnit(unit)
  const has = (pattern: RegExp): boolean => entries.some((entry) => pattern.test(entry.name))
  if (has(CLUSTER_KEY)) return [createPart(unit, 'server', entries)]
  if (has(/^sink\.(delivery-guarantee|semantic)$/) || (isForced && has(/^connector$/)))
    return [createPart(unit, 'data', entries, { scope: { kind: 'sink', name } })]
  if (!isForced) return []
  return [
    has(/^isolation\.level$/)
      ? createPart(unit, 'client', entries, { scope: { kind: 'client', name } })
      : createPart(unit, 'overlay', entries),
  ]
}

function findDisabledRestarts(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const strategy = findEffective(entries, ...RESTART_STRATEGY)
  const isDisabled =
    /^(none|off|disable)$/i.test(strategy?.text ?? '') ||
    (/^fixed-?delay$/i.test(strategy?.text ?? '') && findEffective(entries, RESTART_ATTEMPTS)?.text === '0')
  const hazard = 'this restart strategy never restarts the job, but the model resumes it from its last checkpoint'
  return isDisabled ? [noteAt(strategy!, { hazard })] : []
}

/** A deployment that runs a jar does not show the job's sink. */
function findUnknownSink(entries: readonly ConfigEntry[], [server]: readonly ConfigPart[]): ConfigEntry[] {
  if (server?.platform === undefined || findEffective(entries, 'connector', 'sink.delivery-guarantee')) return []
  const omission = "the files do not define the job's sink"
  const unsupported = `${omission}: pass its SQL script, or use --assume connector=…`
  return [noteAt(server, { omission, unsupported, promises: ['no-loss', 'no-duplicates', 'never-back'] })]
}

export const flinkReader: SystemReader = {
  profile: {
    product: /^(cp-|py)?flink$/,
    kinds: /\/Flink(Deployment|Application)$/,
    server: /^(FLINK_PROPERTIES|(jobmanager|taskmanager|standalone-job)(\.sh)?)$/,
    tools: /^history-server$/,
    configFile: /(flink-conf|(^|\/)config)\.yaml$/,
    chartKeys: ['flinkConfiguration'],
    readsEnv: /flink/,
    durablePromises: [],
    dataFolder: () => '/tmp',
  },
  serverFile: /conf.*\.ya?ml|flink/,
  readServer,
  readUnit,
  link: (parts) => parts.map((part) => ({ ...part, entries: part.entries.flatMap(applyRenames) })),
  complete: (entries, parts) => [...findDisabledRestarts(entries), ...findUnknownSink(entries, parts)],
  clientSettings: /^(?!execution\.)/,
  spellings: {
    checkpoint_interval: 'execution.checkpointing.interval',
    checkpointing_mode: 'execution.checkpointing.mode',
    delivery_guarantee: 'sink.delivery-guarantee',
  },
  unrelated:
    /(?<!sink\.)connector$|(properties|delta|delete|update|merge|transaction)\.isolation\.level$|delta\.checkpoint\.interval$/,
  hint: "pass config.yaml or the job's SQL script",
}
