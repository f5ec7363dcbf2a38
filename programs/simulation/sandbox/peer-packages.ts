/** Finds the packages that a library loads by a computed name, as an ORM loads the driver of its dialect. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import type { Metafile } from 'esbuild'
import { moduleStartsOf, packageFolderOf } from './package-files.js'

const COMPUTED_REQUIRE = /(?<![\w$.])require\([\w$]/

function peersOf(manifest: string): string[] {
  try {
    const { peerDependencies, peerDependenciesMeta } = JSON.parse(readFileSync(manifest, 'utf8'))
    return Object.keys({ ...peerDependencies, ...peerDependenciesMeta })
  } catch {
    return []
  }
}

function isInstalled(folder: string, name: string): boolean {
  try {
    return createRequire(resolve(folder, 'program.js')).resolve(name) !== name
  } catch {
    return false
  }
}

/** The installed peer dependencies of packages that have a computed `require`, unless they import them by name. */
export function findComputedPeers(code: string, modules: Metafile['inputs'], folder: string): string[] {
  const lines = code.split('\n')
  const starts = moduleStartsOf(code, Object.keys(modules))
  const loaders = starts.flatMap(([start, file], i) =>
    lines.slice(start, starts[i + 1]?.[0]).some((line) => COMPUTED_REQUIRE.test(line))
      ? (packageFolderOf(file) ?? [])
      : [],
  )
  const peers = [...new Set(loaders)].flatMap((loader) => {
    const imports = Object.entries(modules).flatMap(([file, module]) =>
      file.startsWith(`${loader}/`) ? module.imports : [],
    )
    const isImported = (name: string) =>
      imports.some(({ original, path }) => `${original ?? path}/`.startsWith(`${name}/`))
    return peersOf(resolve(folder, loader, 'package.json')).filter(
      (name) => !isImported(name) && isInstalled(folder, name),
    )
  })
  return [...new Set(peers)].sort()
}

/** An entry file that offers the peers to the sandbox's `require`, and then stands for the program. */
export function entryWithPeers(entry: string, peers: readonly string[]): string {
  const loaders = peers.map((name) => `${JSON.stringify(name)}: () => require(${JSON.stringify(name)})`)
  return `module.providePeers({ ${loaders.join(', ')} }); module.exports = require(${JSON.stringify(`./${entry}`)})`
}
