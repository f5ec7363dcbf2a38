/** The files of the playground: evaluates a model with the modules that it may import. */
// biome-ignore lint/correctness/noUndeclaredDependencies: it must be the runner's own copy
import * as immutable from 'immutable'
import { type Instrumenter, PROBES_VARIABLE } from '../../../explore/analyses/causes/index.js'
import * as faultline from '../../../index.js'
import * as machine from '../../../kernel/machine/index.js'
import { compile, type ProvidedModule } from './compile.js'
import { urlOf } from './scripts.js'
import { registerScript } from './stack-frames.js'

export type Exports = Record<string, unknown>

const libraries = () => import('./libraries.js')

const PROVIDED: Readonly<Record<string, () => object | Promise<object>>> = {
  faultline: () => faultline,
  'faultline/checkers': async () => (await libraries()).checkers,
  'faultline/history': async () => (await libraries()).history,
  'faultline/machine': () => machine,
  'faultline/properties': async () => (await libraries()).properties,
  immutable: () => ({ ...immutable, default: immutable }),
}

/** Returns an ES module that re-exports a part of this bundle. */
async function provide(name: string): Promise<ProvidedModule> {
  const members = await PROVIDED[name]!()
  const registered = `faultline.playground.modules.${name}`
  Object.assign(globalThis, { [Symbol.for(registered)]: members })
  const exports = Object.keys(members)
  const lines = exports.map((key, i) => `const $${i} = members.${key}; export { $${i} as ${key} }`)
  return { url: urlOf([`const members = globalThis[Symbol.for('${registered}')]`, ...lines].join('\n')), exports }
}

const modules = new Map(Object.keys(PROVIDED).map((name) => [name, () => provide(name)]))

export async function evaluate(source: string, path: string, rewritesReads: boolean): Promise<Exports> {
  const { code, toSource } = await compile(source, path.slice(1), modules, rewritesReads)
  const url = urlOf(code)
  registerScript(url, path, toSource)
  return import(url)
}

const PROBES = 'faultline.playground.probes'

/** The copy is not registered as a script, so the guards do not take it for the model, whose columns differ. */
export async function evaluateInstrumented(path: string, instrument: Instrumenter): Promise<Exports> {
  const { text, probes } = instrument(path)
  Object.assign(globalThis, { [Symbol.for(PROBES)]: probes })
  const bound = `const ${PROBES_VARIABLE} = globalThis[Symbol.for('${PROBES}')];${text}`
  return import(urlOf((await compile(bound, path.slice(1), modules, false)).code))
}
