/** The units into which files are split before a system's reader sees them. */
import { type ConfigEntry, noteAt } from '../files/entry.js'
import { catchUnreadable } from '../files/limits.js'
import { readFlatSettings } from '../files/properties.js'
import type { ShellWord } from '../files/shell.js'
import type { ConfigText } from '../files/text.js'
import { type ConfigNode, flattenTree, nodeToEntry } from '../files/tree.js'
import type { DeploymentPlatform, SettingLocation } from '../subject.js'

interface UnitBase extends SettingLocation {
  readonly name: string
  /** The file or embedded block that contains the unit. */
  readonly source: ConfigText
  readonly platform?: DeploymentPlatform
  /** A Kustomize patch that changes the resource. */
  readonly patchedAt?: SettingLocation | undefined
}

/** Text in a line-oriented format. */
export interface TextUnit extends UnitBase {
  readonly type: 'text'
}

/** A YAML or JSON document, or a Terraform resource. */
export interface DocumentUnit extends UnitBase {
  readonly type: 'document'
  readonly root: ConfigNode
  /** Kubernetes `group/Kind`, Terraform resource type or module source. Empty for other documents. */
  readonly kind: string
  readonly namespace?: string | undefined
}

export interface ContainerMount extends SettingLocation {
  /** Path inside the container. */
  readonly target: string
  /** Returns the mounted files under their names in the container, or undefined if they are not available. */
  readonly open: () => readonly (readonly [name: string, text: ConfigText])[] | undefined
}

export const openMount = ({ open }: ContainerMount): ConfigText[] | undefined =>
  catchUnreadable(open)?.map(([, text]) => text)

export interface ContainerVolume {
  readonly path: string
  /** An `anonymous` volume lasts as long as its container. */
  readonly kind: 'persistent' | 'volatile' | 'anonymous' | 'read-only'
  /** The volume is evidently meant for data, and not for configuration. */
  readonly isForData?: boolean
}

/** A Compose service, a Kubernetes container or the final stage of a Dockerfile. */
export interface ContainerUnit extends UnitBase {
  readonly type: 'container'
  readonly image: ShellWord | undefined
  readonly env: readonly ConfigNode[]
  readonly args: readonly ShellWord[]
  /** The first of `args`, which stay if only the command is replaced. */
  readonly entrypoint?: readonly ShellWord[]
  readonly mounts: readonly ContainerMount[]
  /** References to sets of variables that are not available. */
  readonly missingEnv: readonly SettingLocation[]
  readonly volumes: readonly ContainerVolume[]
  readonly workingDir?: string | undefined
  /** The files in the ConfigMaps of the pod's volumes, whichever container mounts them. */
  readonly podFiles?: readonly ConfigText[]
  readonly dockerfile?: ConfigText | undefined
  /** Notes about files that define the container, but are not available. */
  readonly notes?: readonly ConfigEntry[]
  readonly replicas?: number | undefined
  /** A `patch` changes a container that another file defines. A `job` runs to completion. */
  readonly purpose?: 'patch' | 'job' | undefined
}

export type ConfigUnit = TextUnit | DocumentUnit | ContainerUnit

const flattened = new WeakMap<ConfigUnit, ConfigEntry[]>()

/** Lists a unit's keys and values, whatever its format. For a container these are its variables. */
export function flattenUnit(unit: ConfigUnit): readonly ConfigEntry[] {
  if (!flattened.has(unit))
    flattened.set(
      unit,
      unit.type === 'text'
        ? readFlatSettings(unit.source)
        : unit.type === 'document'
          ? flattenTree(unit.root)
          : unit.env.map((node) => nodeToEntry(node)),
    )
  return flattened.get(unit)!
}

export const readEnvFile = (source: ConfigText): ConfigNode[] =>
  readFlatSettings(source).map(({ name, text, file, line }) => ({
    key: name,
    text,
    file,
    line,
    syntax: 'env',
    children: [],
  }))

export const missingConfigNote = (location: SettingLocation, what: string): ConfigEntry =>
  noteAt(location, {
    name: '*',
    rank: 1,
    unknown: `${what} is missing or unreadable: pass it too, or pass the settings of the running server`,
  })
