/** The files of the playground: evaluates a model with the modules that it may import. */
// biome-ignore lint/correctness/noUndeclaredDependencies: it must be the runner's own copy
import * as immutable from 'immutable'
import * as history from '../../../checkers/history/index.js'
import * as checkers from '../../../checkers/index.js'
import * as faultline from '../../../index.js'
import * as machine from '../../../kernel/machine/index.js'
import * as properties from '../../../properties/index.js'
import { compile } from './compile.js'
import { KEY_FUNCTION } from './read-positions.js'
import { registerScript } from './stack-frames.js'

export type Exports = Record<string, unknown>

const PROVIDED: Readonly<Record<string, object>> = {
  faultline,
  'faultline/checkers': checkers,
  'faultline/history': history,
  'faultline/machine': machine,
  'faultline/properties': properties,
  immutable,
}

/** Names that the interoperation of modules looks for. */
const PROBED = new Set(['__esModule', 'then'])

/** As in an ES module, a name that is not exported is an error and not `undefined`. */
function requireModule(name: string): object {
  if (!Object.hasOwn(PROVIDED, name))
    throw new Error(`the playground has no module '${name}'. It has ${Object.keys(PROVIDED).join(', ')}`)
  const missing = new Proxy(
    {},
    {
      get(target, key) {
        if (typeof key !== 'string' || key in target || PROBED.has(key)) return Reflect.get(target, key)
        throw new SyntaxError(`the module '${name}' has no export named '${key}'`)
      },
    },
  )
  return Object.setPrototypeOf({ ...PROVIDED[name] }, missing)
}

declare function importScripts(url: string): void

const scope = globalThis as { faultlineModule?: (require: typeof requireModule, exports: Exports) => Promise<void> }

export async function evaluate(source: string, path: string, rewritesReads: boolean): Promise<Exports> {
  const { code, toSource } = compile(source, path.slice(1), rewritesReads)
  const script = `self.faultlineModule = async function (require, exports) { 'use strict'; const ${KEY_FUNCTION} = (key) => key; {\n${code}\n} }`
  const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }))
  registerScript(url, path, ({ line, column }) => toSource({ line: line - 1, column }))
  importScripts(url)
  const exports: Exports = {}
  await scope.faultlineModule!(requireModule, exports)
  return exports
}
