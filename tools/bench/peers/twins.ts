/**
 * Checks that each specification has as many states in Quint as in Faultline. Quint's simulator counts no states, so this
 * counts those in its traces, at a size where they reach all. The searches of `tlc.ts` check the twins in TLA+.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { withTemporaryFolder } from '../paths.js'
import { table } from '../text.js'
import { countsOfFaultline, runFaultline } from './ours.js'
import { findQuint, type Quint, runQuint, writeQuintInstance } from './quint.js'
import { endWith } from './searches.js'
import { type Instance, instanceOf, SPECIFICATIONS, withModels } from './specifications.js'

const TRACES = 500

/** Returns the same text for equal values of the Informal Trace Format, whose sets and maps have no order. */
export function keyOfItf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(keyOfItf)}]`
  const fields = Object.entries(value)
    .filter(([name]) => name !== '#meta')
    .map(([name, part]) => `${name}:${name === '#set' || name === '#map' ? part.map(keyOfItf).sort() : keyOfItf(part)}`)
  return `{${fields.sort()}}`
}

function countQuintStates(quint: Quint, instance: Instance, folder: string): number {
  return withTemporaryFolder((out) => {
    const flags = `--max-samples ${TRACES} --n-traces ${TRACES} --max-steps 30 --seed 1 --verbosity 0`.split(' ')
    const file = writeQuintInstance(instance, folder)
    const { end, stderr } = runQuint(quint, file, [...flags, '--out-itf', join(out, '{seq}.json')], folder)
    if (end !== 0) throw new Error(`expected Quint to pass ${instance.name}, got ${end}: ${stderr.trim()}`)
    const states = readdirSync(out).flatMap((name) =>
      JSON.parse(readFileSync(join(out, name), 'utf8')).states.map(keyOfItf),
    )
    return new Set(states).size
  })
}

export function checkQuintTwins(): void {
  const quint = findQuint()
  if (quint === undefined) return
  const rows = withModels('specifications', (folder) =>
    SPECIFICATIONS.map((specification) => {
      const instance = instanceOf(specification, 'tiny')
      const target = join(folder, `${instance.name}.ts`)
      const ours = countsOfFaultline(runFaultline({ target, config: instance.constants, workers: 1 }))
      if (typeof ours === 'string') throw new Error(`${instance.name}: ${ours}`)
      const theirs = countQuintStates(quint, instance, folder)
      endWith(theirs === ours.distinct ? 'compared' : 'different')
      return [instance.name, String(theirs), String(ours.distinct), theirs === ours.distinct ? 'equal' : 'DIFFERENT']
    }),
  )
  table('States at the smallest size', ['specification', 'Quint', 'Faultline', ''], rows)
}
