/** Resolves the configuration that a caller asks of a machine. */
import { unknownNameError } from '../base/errors.js'
import type { AnyMachine } from './machine.js'

export function chosenConfigOf({ name, definition: { configs } }: AnyMachine, wanted: string | object | undefined) {
  const names = Object.keys(configs)
  const first = configs[names[0]!]!
  if (wanted === undefined) return { configName: names[0]!, config: first }
  if (typeof wanted === 'string') {
    const config = Object.hasOwn(configs, wanted) ? configs[wanted] : undefined
    if (!config) throw unknownNameError(name, 'a config', wanted, names)
    return { configName: wanted, config }
  }
  const unknown = Object.keys(wanted).find((field) => !(field in first))
  if (unknown !== undefined) throw unknownNameError(name, 'config fields', unknown, Object.keys(first))
  return { configName: null, config: { ...first, ...wanted } }
}
