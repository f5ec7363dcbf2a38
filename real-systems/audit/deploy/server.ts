/** One description of a deployed server, whether it comes from a container, an operator or Terraform. */
import { type ConfigEntry, noteAt, PRECEDENCE } from '../files/entry.js'
import { baseNameOf, type ConfigFileSet } from '../files/file-set.js'
import { catchUnreadable } from '../files/limits.js'
import { type ShellWord, splitCommand } from '../files/shell.js'
import { applyFallbacks, type ConfigText, substituteVariables } from '../files/text.js'
import type { ConfigNode } from '../files/tree.js'
import type { DeploymentPlatform, SettingLocation } from '../subject.js'
import { classifyContainer } from './main-process.js'
import { findDisabledFlushes } from './storage.js'
import { type ContainerUnit, missingConfigNote } from './unit.js'

export interface ServerProfile {
  /** Name of an image, a chart, a section of Helm values or a cloud engine. */
  readonly product: RegExp
  /** Kubernetes `group/Kind` of operators that do not name the product, and Terraform resource types. */
  readonly kinds: RegExp
  /** Dotted paths that occur only in the Helm values of this system. */
  readonly chartKeys: readonly string[]
  /** The server's executable, or a variable that only the server reads. */
  readonly server: RegExp
  /** A variable that initializes the official image, and images derived from it. */
  readonly setupVariable?: RegExp
  /** Client tools shipped in the server's image. */
  readonly tools: RegExp
  readonly configFile: RegExp
  /** Variables that hold additional command-line arguments. */
  readonly flagVariables?: RegExp
  /** Images that take settings from variables. */
  readonly readsEnv: RegExp
  /** Promises that need the data directory to survive a restart. */
  readonly durablePromises: readonly string[]
  /** Returns the directory to which the image writes unless a setting names another. */
  readonly dataFolder: (server: DeployedServer, version: string) => string
  /** Promises that are about replicas, and a pattern for `name=value` that shows that a server has some. */
  readonly replication?: { readonly promises: readonly string[]; readonly evidence: RegExp }
}

export interface DeployedServer extends SettingLocation {
  readonly env: ConfigNode[]
  readonly args: ShellWord[]
  /** Embedded or mounted files in the system's own formats. */
  readonly texts: ConfigText[]
  /** All other scalars, under their dotted paths. */
  readonly pairs: ConfigEntry[]
  readonly notes: ConfigEntry[]
  readonly name: string
  readonly platform: DeploymentPlatform
  /** Image without tag, chart, engine or kind. */
  readonly product: string
  /** Image tag or version field, as written. */
  readonly tag: ShellWord | undefined
  /** The values, `spec` or resource body. Absent for a container. */
  readonly root?: ConfigNode
  /** The whole resource of an operator. */
  readonly resource?: ConfigNode
  /** The rules of the operator or chart, or the container's program, are not known, so only its `notes` count. */
  readonly isOpaque?: boolean
  readonly container?: ContainerUnit
  /** Number of servers, including the primary. */
  readonly replicas?: number | undefined
}

export function describeDocument(root: ConfigNode, name: string, platform: DeploymentPlatform): DeployedServer {
  const settings = { env: [], args: [], texts: [], pairs: [], notes: [] }
  return { ...settings, product: '', tag: undefined, name, platform, root, file: root.file, line: root.line }
}

/** A tag that depends on a variable is unknown, whatever its fallback, and is returned as empty. */
export function parseImage(image: string): { readonly repository: string; readonly tag: string } {
  const name = applyFallbacks(image).replace(/@sha.*|\$\{[^}]*\}/g, '')
  const [, repository = '', tag = ''] = /^(.*?)(?::([^:/]*))?$/s.exec(name) ?? []
  const written = image.replace(/@sha.*/, '').replace(/\$\{[^}]*\}/g, '$')
  return { repository, tag: /:\d+(\.\d+)*-[^/]*$|:[^:/$]*$/.test(written) ? tag : '' }
}

/** Options that are known to be followed by a value. After any other, a variable may hold further options. */
const TAKES_VALUE =
  /^-[phkBDN]$|^--[\w-]*(pass|password|masterauth|port|host|ip|bind|user|size|gb|memory|policy|dir|path|replset|level|append\w+|save|of|id|databases|threads|connections)$/i

/** Expands the variables that stand for whole options. An unresolved one may set anything, so it adds a note. */
function expandOptions(
  words: readonly ShellWord[],
  lookUp: (name: string) => string | undefined,
  notes: ConfigEntry[],
): ShellWord[] {
  return words.flatMap((word, i) => {
    const text = substituteVariables(word.text, lookUp)
    const variable = /^-{0,2}(?:\$[{(]?([A-Za-z_]\w*)|\{\{)/.exec(word.text)
    const isValue = TAKES_VALUE.test(words[i - 1]?.text ?? '') || /^--(save|\w+of)$/.test(words[i - 2]?.text ?? '')
    if (variable === null || isValue) return [{ ...word, text }]
    const expanded = splitCommand({ ...word, text: applyFallbacks(text) })
    if (/^-{0,2}\$/.test(expanded[0]?.text ?? '')) {
      const unknown =
        'an unresolved variable adds options to the command: pass the rendered file, such as the output of docker compose config'
      notes.push(noteAt(word, { name: '*', rank: PRECEDENCE.unread, unknown }))
    } else if (applyFallbacks(text) !== text)
      notes.push(noteAt(word, { assumption: `${variable[1]} is unset, so its fallback applies` }))
    return expanded
  })
}

const CONFIG_FOLDER = /(conf(ig)?(-?map|s)?|\.d|etc(\/(mysql|redis|valkey|postgresql|mongo\w*|cassandra|kafka))?)\/?$/
const STARTED_BY_SCRIPT = 'a mounted script starts the server: pass the settings of the running server'
const UNCLASSIFIED = 'its command may start a server: pass the settings of the running server, or use --exclude'
const NO_VOLUMES = 'an image does not show its volumes: name this file to assume a persistent one, or use --exclude'
const KNOWN_PUBLISHER = /^[^/]*$|(^|\/)(library|bitnami\w*|confluentinc|apache|valkey)\//
/** Other publishers whose tags give the product's version, and a registry's copy of an official image. Any other image may count its own releases. */
const VERSIONED_IMAGE =
  /(^|\/)(percona|postgis|pgvector|timescale|citusdata|zalando|cloudnative-pg|crunchydata|strimzi|wurstmeister|mysql|mariadb|mongodb|redis)\/|^[^/]*[.:][^/]*\/[^/]+$/
/** These images load a configuration file only if the command names it, or if it is in PostgreSQL's data directory. */
const NEEDS_NAMED_CONFIG = /^((docker\.io\/)?(library\/)?(redis|mongo|postgres)|valkey\/valkey)$/

export function readContainerServer(
  unit: ContainerUnit,
  profile: ServerProfile,
  files: ConfigFileSet,
): DeployedServer | undefined {
  const { repository, tag } = parseImage(unit.image?.text ?? '')
  const isProduct = profile.product.test(baseNameOf(repository))
  const main = classifyContainer(unit, baseNameOf(repository), profile, files.isDiscovered(unit.file))
  if (main === 'other') return undefined
  const lookUp = (name: string): string | undefined => unit.env.findLast(({ key }) => key === name)?.text
  const notes = [...(unit.notes ?? []), ...findDisabledFlushes(unit, profile.durablePromises)]
  // In a script, the variables of other commands do not reach the server.
  const start = unit.args.findLastIndex(
    ({ text }, i) =>
      profile.server.test(baseNameOf(text)) && !text.includes('=') && !/^-(?!\w*c$)/.test(unit.args[i - 1]?.text ?? ''),
  )
  const flags = unit.env.flatMap((node) => (profile.flagVariables?.test(node.key) ? splitCommand(node) : []))
  const commands = [unit.args.slice(0, Math.max(0, start)), unit.args.slice(Math.max(0, start)), flags]
  const args = commands.flatMap((words, i) => expandOptions(words, lookUp, i === 0 ? [] : notes))
  const texts = readMounts(unit, args, profile, files, notes)
  if (unit.platform === 'dockerfile' && files.isDiscovered(unit.file))
    notes.push(noteAt(unit, { hazard: NO_VOLUMES, promises: profile.durablePromises }))
  if (!isProduct || !KNOWN_PUBLISHER.test(repository))
    notes.push(noteAt(unit, { assumption: 'the image contains no settings of its own' }))
  for (const location of unit.missingEnv)
    notes.push(
      profile.readsEnv.test(repository)
        ? missingConfigNote(location, 'a source of environment variables')
        : noteAt(location, {
            assumption: 'the environment variables that were not found change no setting or directory',
          }),
    )
  const { name, file, line, replicas } = unit
  const hasVersionTag = isProduct && (KNOWN_PUBLISHER.test(repository) || VERSIONED_IMAGE.test(repository))
  return {
    name,
    file,
    line,
    replicas,
    platform: unit.platform!,
    product: repository,
    tag: hasVersionTag || /^\d+\.\d+\.\d+-scala/.test(tag) ? { ...unit.image!, text: tag } : undefined,
    env: [...unit.env],
    args,
    texts,
    pairs: [],
    container: unit,
    isOpaque: main === 'unknown',
    notes: main === 'unknown' ? [noteAt(unit, { unsupported: UNCLASSIFIED })] : notes,
  }
}

function readMounts(
  unit: ContainerUnit,
  args: readonly ShellWord[],
  profile: ServerProfile,
  files: ConfigFileSet,
  notes: ConfigEntry[],
): ConfigText[] {
  const texts = new Map<ConfigText, { readonly name: string; readonly target: string }>()
  const namesFile = (text: string): boolean =>
    profile.configFile.test(text) || /(config|defaults|extra)[-_]file=/.test(text)
  const named = args.filter(({ text }) => namesFile(text) && !/\s|nodes\.conf$/.test(text))
  const scripts = args.filter(({ text }) => /\.sh$/.test(text))
  const mayCopyConfig =
    unit.mounts.some(({ target }) => /initdb|\.sh$/.test(target)) ||
    args.some(({ text }) => /conf|\.(sh|ya?ml|cfg)$|^\$/.test(text))
  const loadsNothing = !mayCopyConfig && NEEDS_NAMED_CONFIG.test(parseImage(unit.image?.text ?? '').repository)
  for (const mount of unit.mounts) {
    const holds = ({ text }: ShellWord): boolean => text.includes(mount.target) || text === baseNameOf(mount.target)
    const isRelative = ({ text }: ShellWord): boolean => text.startsWith('./') && mount.target === unit.workingDir
    const isInit = mount.target.includes('initdb') || args.some((word) => word.text.endsWith('.sql') && holds(word))
    if (scripts.some((word) => holds(word) || isRelative(word)))
      notes.push(noteAt(mount, { name: '*', rank: 1, unknown: STARTED_BY_SCRIPT }))
    const isConfig = profile.configFile.test(mount.target) || CONFIG_FOLDER.test(mount.target) || named.some(holds)
    if (!isInit && !isConfig) continue
    const found = catchUnreadable(mount.open)
    if (loadsNothing && !/postgresql\/.*(data|docker)|pgdata|\.sample$/.test(mount.target)) {
      const remark = `the configuration at ${mount.target} has no effect, because the command does not name it`
      notes.push(noteAt(mount, { remark }))
      continue
    }
    if (found === undefined) notes.push(missingConfigNote(mount, `what is mounted at ${mount.target}`))
    for (const [name, text] of found ?? [])
      if (
        isInit
          ? /\b(ALTER\s+SYSTEM|SET\s+(@@)?(PERSIST|GLOBAL)|INSTALL\s+PLUGIN\s+rpl_semi_sync)|\.co?nf\b/i.test(text.text)
          : profile.configFile.test(name)
      )
        texts.set(text, {
          name,
          target: baseNameOf(mount.target) === name ? mount.target : `${mount.target.replace(/\/$/, '')}/${name}`,
        })
  }
  const isNamed = (name: string): boolean =>
    named.some(({ text }) => baseNameOf(text) === name && !text.includes('-extra-'))
  const hasNamed = [...texts.values()].some(({ name }) => isNamed(name))
  const used = [...texts].filter(([, { name }]) => !hasNamed || isNamed(name) || !profile.configFile.test(name))
  // A StatefulSet often ships one file per role and picks one at startup. A server reads all of a conf.d.
  const primary = used.filter(
    ([, { name, target }]) => target.includes('.d/') || !/slave|replica\b|secondary|standby|sentinel/.test(name),
  )
  const chosen = primary.length > 0 ? primary : used
  for (const [text] of chosen) files.included.add(text)
  // Kafka's images generate the file named on the command line from variables.
  const supplied = ['.properties', ...chosen.map(([, { name }]) => name)]
  const unmounted = named.find(({ text }) => !supplied.some((name) => text.endsWith(name)))
  if (unmounted && !notes.some(({ unknown }) => unknown))
    notes.push(missingConfigNote(unmounted, 'the configuration file in the command'))
  // What an init container or a patch makes of these files is not known, but they are not a second server.
  if (notes.some(({ unknown }) => unknown))
    for (const text of unit.podFiles ?? []) if (profile.configFile.test(text.name)) files.included.add(text)
  return chosen.map(([text, mounted]) => ({ ...text, ...mounted }))
}
