/** Decides whether the main process of a container is a system's server. */
import { baseNameOf } from '../files/file-set.js'
import { type ShellWord, splitCommand } from '../files/shell.js'
import type { ServerProfile } from './server.js'
import { type ContainerUnit, openMount } from './unit.js'

/** `default` is whatever the image starts by itself. */
type MainProcess = 'server' | 'default' | 'other' | 'unknown'

export const UNCLASSIFIED_TITLE = 'Unclassified container'
/** Words that precede a program: shells, keywords, launchers, assignments, and `gosu` with its user. */
const LAUNCHER =
  /^(?:(?:(?:ba|da|a)?sh|exec|env|if|then|else|do|until|while|!|tini|dumb-init|nohup|numactl|eatmydata|\w+=\S*|(?:gosu|su-exec|su(?: -)?) \S+)(?: -\S*)* )*/
const OWN_ENTRYPOINT = /^((docker-)?entrypoint|run|launch)(\.sh)?$/
const MAY_START = /\.sh$|ctl|start|entrypoint|supervisor|service|^\$\{?[\w@*]/
const IDLE = /^(sleep|tail|cat|echo|true|exit|done|chown|chmod|mkdir|)$/
const COMPANION = /admin|exporter|backup|express|router|proxy|bouncer|pool|connect\b|registry|\b(ui|rest|init|client)\b/

/** Recognises the name of a product's image with a project's prefix, such as `shop-mysql-db`. */
export const isNamedAfterProduct = (image: string, { product }: ServerProfile): boolean =>
  [image, image.replace(/^\w+-|-db$/g, '')].some((name) => product.test(name))

/** Returns each command of a command line from its program on, without folders. */
function listCommands(words: readonly ShellWord[]): string[][] {
  const line = words.map(({ text }) => text.replace(/^[^-=][^=]*\//, '').replace(/\s/g, '_')).join(' ')
  return line.split(/(?:^| );(?= |$)/).map((command) => `${command.trim()} `.replace(LAUNCHER, '').split(' '))
}

function classifyCommands(commands: readonly string[][], { server, tools }: ServerProfile): MainProcess {
  // An entrypoint runs its first argument, unless that is an option.
  const programs = commands.map(([first = '', next = '']) =>
    baseNameOf(first.includes('entrypoint') && /^[^-$]/.test(next) ? next : first),
  )
  if (programs.some((name) => server.test(name))) return 'server'
  if (programs.some((name) => OWN_ENTRYPOINT.test(name))) return 'default'
  const mayStart = programs.some((name) => !tools.test(name) && MAY_START.test(name))
  const isClient = programs.some((name) => tools.test(name)) && !mayStart
  return isClient || programs.every((name) => IDLE.test(name)) ? 'other' : 'unknown'
}

/** A container is a server only on positive evidence. `unknown` is a server's image with a command that shows neither. */
export function classifyContainer(
  unit: ContainerUnit,
  image: string,
  profile: ServerProfile,
  isFound: boolean,
): MainProcess {
  const commands = listCommands(unit.args)
  const first = unit.args[0]?.text ?? '-'
  const hasOnlyOptions = /^[-$][^/]*(=|$)/.test(first) || profile.configFile.test(first)
  let main = hasOnlyOptions ? 'default' : classifyCommands(commands, profile)
  if (main === 'server' || main === 'other') return main
  if (unit.purpose === 'job' || (!profile.product.test(image) && COMPANION.test(`${image} ${unit.name}`)))
    return 'other'
  const name = unit.name.replace(/[-_]?(master|primary|slave|replica|sentinel)?[-_]?\d*$/, '')
  const hasServerEnv = unit.env.some(({ key }) => profile.server.test(key))
  const hasSetupEnv = unit.env.some(({ key }) => profile.setupVariable?.test(key))
  const folders = unit.volumes.flatMap(({ path }) => /^\/var\/lib\/(\w+)/.exec(path)?.[1] ?? [])
  const isNamed = [image, name.replaceAll('_', '-'), ...folders].some((each) => isNamedAfterProduct(each, profile))
  // Applications share the variables and the names of their servers, so an unknown image that is found in a folder needs both.
  const isServerImage =
    profile.product.test(image) ||
    (hasServerEnv && !isFound) ||
    ((image === '' || isNamedAfterProduct(image, profile)) && profile.product.test(name)) ||
    ((hasServerEnv || hasSetupEnv) && (isNamed || /^(db|database|broker)$/.test(name)))
  const mayBeServer = hasServerEnv || (hasSetupEnv && profile.product.test(image.split(/[-_]/)[0]!))
  if (!isServerImage) return mayBeServer && main === 'default' ? 'unknown' : 'other'
  const programs = commands.map(([program = '']) => baseNameOf(program))
  const scripts = unit.mounts
    .filter(({ target }) => programs.some((each) => each.endsWith('.sh')) && !target.includes('initdb'))
    .flatMap((mount) => openMount(mount) ?? [])
    .filter((script) => programs.includes(script.name))
  const lines = scripts.flatMap(({ text }) => text.replaceAll('\\\n', ' ').split('\n'))
  const scripted = lines.flatMap((text) => listCommands(splitCommand({ ...unit, text })))
  if (main === 'unknown' && scripts.length > 0) main = classifyCommands(scripted, profile)
  return main === 'default' ? 'server' : main
}
