/** Files of a primary and its replicas have the same settings. Whose a file is decides which of them count. */
import type { SettingLine, SettingsFile } from '../system.js'

const partsOf = (file: string): string[] => file.split(/[/\\]/)
export const folderOf = (file: string): string => partsOf(file).slice(0, -1).join('/')

/** What the path says, leaving out folders that all files are in. */
function isNamedReplica(file: string, all: readonly SettingsFile[]): boolean | undefined {
  const own = partsOf(file).filter((part, i) => all.some((other) => partsOf(other.file)[i] !== part))
  const word = own
    .join('/')
    .toLowerCase()
    .match(/(?<![a-z])(primary|master|standby|replica|secondary|slave)(?![a-z])/g)
    ?.at(-1)
  return word === undefined ? undefined : word !== 'primary' && word !== 'master'
}

/**
 * The files of replicas: by their paths, or else by whether they follow another server. The path comes first because a promoted
 * server often keeps such a line. If there is no other file, the primary is taken to be set up alike, and none is a replica's.
 */
export function replicasAmong(all: readonly SettingsFile[], follows: (file: SettingsFile) => boolean): string[] {
  const replicas = all.filter((each) => isNamedReplica(each.file, all) ?? follows(each)).map(({ file }) => file)
  return replicas.length < all.length ? replicas : []
}

export const remarkAt = (line: number, remark: string): SettingLine => ({ name: '', text: '', line, remark })

export const notFollowed = ({ name, text, line }: SettingLine): SettingLine =>
  remarkAt(line, `${name} '${text}' is not followed: what it includes counts only if it is on the command line too`)
