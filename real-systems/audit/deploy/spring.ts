/** Resolves the profiles and placeholders of a Spring Boot application. */
import { type ConfigEntry, toDottedName } from '../files/entry.js'
import type { ConfigFileSet } from '../files/file-set.js'
import { readFlatSettings } from '../files/properties.js'
import { type ConfigText, substituteVariables } from '../files/text.js'
import { flattenTree } from '../files/tree.js'
import { isYamlOrJson, parseYaml } from '../files/yaml.js'
import { type ConfigUnit, flattenUnit } from './unit.js'

export interface SpringProfile {
  readonly name: string
  /** The base properties followed by those of the profile. */
  readonly entries: readonly ConfigEntry[]
}

const findProfile = (entries: readonly ConfigEntry[]): string | undefined =>
  entries.find(({ name }) =>
    /^spring\.(profiles|config\.activate\.on\.(profile|cloud\.platform))(\.0)?$/.test(toDottedName(name)),
  )?.text

function readDocuments(source: ConfigText): ConfigEntry[][] {
  if (isYamlOrJson(source)) return parseYaml(source).map((root) => flattenTree(root))
  let padding = ''
  return source.text.split(/^[#!]---$/m).map((text) => {
    const entries = readFlatSettings({ ...source, text: padding + text })
    padding += text.replace(/[^\n]/g, '')
    return entries
  })
}

/** Returns one configuration per profile in a unit, or undefined if it is not Spring's. */
export function readSpringProfiles(unit: ConfigUnit, files: ConfigFileSet): SpringProfile[] | undefined {
  const own = flattenUnit(unit)
  if (!own.some(({ name }) => /^spring[._]/i.test(name))) return undefined
  const { source } = unit
  const isWholeFile = unit.platform === undefined || source.lines !== undefined
  const fileProfile = /^application-(.+)\.\w+$/.exec(source.name)?.[1]
  const baseFiles =
    fileProfile === undefined
      ? []
      : ['yml', 'yaml', 'properties'].flatMap((extension) => files.open(source.file, `application.${extension}`) ?? [])
  const documents = isWholeFile ? readDocuments(source) : [own]
  const base = [...baseFiles.flatMap(readDocuments), ...documents]
    .filter((entries) => findProfile(entries) === undefined)
    .flat()
  return (unit.type === 'text' ? documents : [own]).map((document) => {
    const entries = findProfile(document) === undefined ? base : [...base, ...document]
    const byName = new Map(entries.map((entry) => [entry.name, entry]))
    const lookUp = (name: string): string | undefined => byName.get(name)?.text
    const application = /^[\w.-]+$/.exec(byName.get('spring.application.name')?.text ?? '')?.[0] ?? unit.name
    const profile = findProfile(document) ?? fileProfile
    return {
      name: profile === undefined ? application : `${application} (${profile})`,
      entries: entries.map((entry) => ({ ...entry, text: substituteVariables(entry.text, lookUp) })),
    }
  })
}
