/** Small projects whose `probe.ts` exports a value that depends on how the project is compiled and loaded. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { folder } from '../cli/run.js'

export type ProjectFiles = Readonly<Record<string, string | object>>

export interface ProbeProject {
  readonly files: ProjectFiles
  readonly observed: unknown
  /** Whether it needs Node's module system, which bundles do not have. */
  readonly needsNode?: boolean
  readonly hasTypeScript?: boolean
}

/** Writes a project to a temporary folder whose name needs escaping in URLs. */
export function writeProject(files: ProjectFiles, hasTypeScript = false): string {
  const root = join(folder(), 'my app é')
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), typeof content === 'string' ? content : JSON.stringify(content))
  }
  if (hasTypeScript) {
    mkdirSync(join(root, 'node_modules'), { recursive: true })
    const installed = join(import.meta.dirname, '../../node_modules/typescript')
    symlinkSync(installed, join(root, 'node_modules/typescript'))
  }
  return root
}

/** A model whose only property is named after the probe's value. */
export const PROBE_MODEL = `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
import { observed } from './probe'

const { next, protocol, role, setTimer } = vocabulary<{ role: 'node'; timer: 'go' }>()
const Node = Record({ seen: '' })
const text = JSON.stringify(observed)
const node = role({ init: () => next(Node(), setTimer('go')), timeout: { go: (state) => next(state.set('seen', text)) } })
const probe = protocol({ name: 'probe', roles: { node }, cluster: () => ({ node: 1 }), configs: { only: {} }, workload: () => [] })
export const checks = suite(probe, [always(text, ({ nodes }) => ['', text].includes(nodes.node[0]!.seen))])
`

const options = (compilerOptions: object, rest: object = {}) => ({ compilerOptions, ...rest })
const MODULE = { type: 'module' }
const COMMONJS = { 'package.json': {}, 'tsconfig.json': options({ module: 'commonjs', target: 'es2022' }) }

/** Exports `kept` unless `useDefineForClassFields` is on. */
export const FIELDS = `
class Base { limit?: string; constructor() { this.limit = 'kept' } }
class Derived extends Base { limit!: string }
export const observed = new Derived().limit ?? 'reset'`

const fields = (tsconfig: object | string, observed: string, more: ProjectFiles = {}): ProbeProject => ({
  files: { 'package.json': MODULE, 'tsconfig.json': tsconfig, 'probe.ts': FIELDS, ...more },
  observed,
})

export const METADATA: ProjectFiles = {
  'tsconfig.json': options({ target: 'es2022', experimentalDecorators: true, emitDecoratorMetadata: true }),
  'types.ts': `export class Clock {}
    export interface Settings { retries: number }
    export enum Level { Low, High }
    export type Id = string`,
  'probe.ts': `import { Clock, Id, Level, Settings } from './types'
    export let observed: string[] = []
    ;(Reflect as any).metadata = (_key: string, types: Function[]) => () => { observed = types.map(({ name }) => name) }
    const Injectable = (): ClassDecorator => () => {}
    @Injectable()
    export class Service { constructor(clock: Clock, settings: Settings, level: Level, id: Id) {} }
    delete (Reflect as any).metadata`,
}

const installed = (name: string, manifest: object, files: ProjectFiles): ProjectFiles =>
  Object.fromEntries(
    Object.entries({ 'package.json': { name, ...manifest }, ...files }).map(([file, content]) => [
      `node_modules/${name}/${file}`,
      content,
    ]),
  )

const TYPE_REEXPORTS: ProjectFiles = {
  'shapes.ts': 'export interface Shape { sides: number }\nexport type Kind = string\nexport const sides = 3',
  'inner.ts': "import { Kind } from './shapes'\nexport { Kind }\nexport { Shape, sides } from './shapes'",
  'probe.ts': "export { Kind, sides as observed, Shape } from './inner'",
}

export const PROBE_PROJECTS: Readonly<Record<string, ProbeProject>> = {
  'class fields below ES2022': fields(options({ target: 'ES2021' }), 'kept'),
  'class fields from ES2022': fields(options({ target: 'esnext' }), 'reset'),
  'useDefineForClassFields against the target': fields(
    options({ target: 'es2020', useDefineForClassFields: true }),
    'reset',
  ),
  'the default target before TypeScript 6': fields(options({}), 'kept', {
    ...installed('typescript', { version: '5.9.3' }, {}),
  }),
  'the default target since TypeScript 6': fields(options({}), 'reset', {
    ...installed('typescript', { version: '6.0.2' }, {}),
  }),
  'the last of several bases, in a package': fields(
    '\uFEFF{ /* both */ "extends": ["./modern", "@acme/config/legacy"], }',
    'kept',
    {
      'package.json': {},
      'modern.json': options({ target: 'es2023' }),
      ...installed(
        '@acme/config',
        { exports: { './legacy': './v1.json' } },
        { 'v1.json': options({ target: 'es2019' }) },
      ),
    },
  ),
  'a solution with references': {
    files: {
      'package.json': MODULE,
      'tsconfig.json': { files: [], references: [{ path: './tsconfig.tools.json' }, { path: './tsconfig.app.json' }] },
      'tsconfig.tools.json': options({ target: 'es2023' }, { include: ['src/**/*.tool.ts'] }),
      'tsconfig.app.json': options({ target: 'es2020', paths: { '@/*': ['./src/*'] } }, { include: ['src', '*.ts'] }),
      'src/a.ts': FIELDS,
      'src/deep/b.tool.ts': FIELDS,
      'probe.ts': `import { observed as a } from '@/a'
        import { observed as b } from '@/deep/b.tool'
        export const observed = [a, b]`,
    },
    observed: ['kept', 'reset'],
  },
  'a monorepo with a configuration and a format per package': {
    files: {
      'package.json': MODULE,
      'tsconfig.json': options({ target: 'es2022' }),
      'old/package.json': {},
      'old/tsconfig.json': options({ target: 'es2018', module: 'commonjs', baseUrl: 'src' }),
      'old/src/fields.ts': FIELDS,
      'old/index.ts': "export * from 'fields'",
      'new.ts': FIELDS,
      'probe.ts': `import { observed as a } from './old'
        import { observed as b } from './new.js'
        export const observed = [a, b]`,
    },
    observed: ['kept', 'reset'],
  },
  'legacy decorators': {
    files: {
      'tsconfig.json': options({ target: 'es2022', experimentalDecorators: true }),
      'probe.ts': `export const observed: unknown[] = []
        const note = (_target: object, key: unknown, index?: unknown) => { observed.push(index ?? key) }
        export class Row { @note id!: number; save(@note force: boolean) {} }`,
    },
    observed: ['id', 0],
  },
  'standard decorators': {
    files: {
      'tsconfig.json': options({ target: 'es2022' }),
      'probe.ts': `export const observed: unknown[] = []
        const note = (_value: unknown, { kind }: DecoratorContext) => { observed.push(kind) }
        export class Row { @note id = 1 }`,
    },
    observed: ['field'],
  },
  'decorator metadata in an ES module': {
    files: { 'package.json': MODULE, ...METADATA },
    observed: ['Clock', 'Object', 'Number', 'String'],
    hasTypeScript: true,
  },
  'decorator metadata in CommonJS': {
    files: { 'package.json': {}, ...METADATA },
    observed: ['Clock', 'Object', 'Number', 'String'],
    hasTypeScript: true,
  },
  'const enums, namespaces and JSON': {
    files: {
      ...COMMONJS,
      'levels.ts': 'export const enum Level { Low = 1, High }\nexport namespace Limits { export const top = 9 }',
      'settings.json': { retries: 4 },
      'probe.ts': `import { Level, Limits } from './levels'
        import settings, { retries } from './settings.json'
        export const observed = [Level.High, Limits.top, settings.retries, retries]`,
    },
    observed: [2, 9, 4, 4],
  },
  'JSON in an ES module': {
    files: {
      'package.json': MODULE,
      'settings.json': { retries: 4 },
      'probe.ts': `import { retries } from './settings.json'
        import settings from './settings.json' with { type: 'json' }
        export const observed = [retries, settings.retries]`,
    },
    observed: [4, 4],
  },
  're-exported types in an ES module': { files: { 'package.json': MODULE, ...TYPE_REEXPORTS }, observed: 3 },
  're-exported types in CommonJS': { files: { ...COMMONJS, ...TYPE_REEXPORTS }, observed: 3 },
  'export =, import = and require of one instance': {
    files: {
      ...COMMONJS,
      'counter.ts': 'let count = 0\nexport = function increment() { return ++count }',
      'legacy.cts': "import increment = require('./counter')\nexport const second = () => increment()",
      'probe.ts': `import increment from './counter'
        import { second } from './legacy.cjs'
        export const observed = [increment(), second(), require('./counter')()]`,
    },
    observed: [1, 2, 3],
  },
  'default and named imports of CommonJS packages': {
    files: {
      ...COMMONJS,
      ...installed('compiled', {}, { 'index.js': "exports.__esModule = true; exports.default = 'default'" }),
      ...installed(
        'dynamic',
        {},
        { 'index.js': "module.exports['na' + 'med'] = 'named'", 'part.js': 'module.exports = 1' },
      ),
      'probe.ts': `import compiled from 'compiled'
        import { named } from 'dynamic'
        import part from 'dynamic/part'
        export const observed = [compiled, named, part]`,
    },
    observed: ['default', 'named', 1],
  },
  'an import cycle that only CommonJS survives': {
    files: {
      ...COMMONJS,
      'order.ts': "import './customer'\nexport const name = 'order'",
      'customer.ts': "import { name } from './order'\nexport const early = typeof name",
      'probe.ts': "import './order'\nexport { early as observed } from './customer'",
    },
    observed: 'undefined',
  },
  'an ES module that imports CommonJS sees its variables change': {
    files: {
      ...COMMONJS,
      'count.ts': "export let count = 0\nexport const bump = () => { count++ }\nexport default 'default'",
      'barrel.ts': "export * from './count'",
      'assigned.ts': 'const size = 5\nexport = { size }',
      'user.mts': `import name, { bump } from './count.js'
        import { count } from './barrel.js'
        import { size } from './assigned.js'
        bump()
        export const observed = [count, size, typeof name]`,
      'probe.ts': "import { observed as all } from './user.mjs'\nexport const observed = all.slice(0, 2)",
    },
    observed: [1, 5],
  },
  '__dirname and require.main': {
    files: {
      ...COMMONJS,
      'deep/probe.ts': `import { basename } from 'node:path'
        export const observed = [basename(__dirname), basename(__filename), require.main === module]`,
      'probe.ts': "export * from './deep/probe'",
    },
    observed: ['deep', 'probe.ts', false],
    needsNode: true,
  },
  'import.meta and top-level await beside __dirname, in a package without a type': {
    files: {
      ...COMMONJS,
      'late.ts': "export const late = await Promise.resolve(import.meta.url.endsWith('late.ts'))",
      'probe.ts': `import { late } from './late'
        export const observed = [late, require('node:path').basename(__dirname), (await import('./lazy')).lazy]`,
      'lazy.ts': 'export const lazy = 7',
    },
    observed: [true, 'my app é', 7],
    needsNode: true,
  },
  'packages that require cannot load': {
    files: {
      ...COMMONJS,
      ...installed('only', { ...MODULE, exports: { import: './a.js' } }, { 'a.js': 'export default 1' }),
      ...installed('waits', { ...MODULE, exports: './a.js' }, { 'a.js': 'export default await 2' }),
      ...installed('plain', { ...MODULE, exports: './a.js' }, { 'a.js': 'export default 3' }),
      'a.ts': "export { default as a } from 'only'",
      'b.ts': "export { default as b } from 'waits'",
      'c.ts': "export { default as c } from 'plain'",
      'probe.ts': `import { a } from './a'
        import { b } from './b'
        import { c } from './c'
        export const observed = [a, b, c]`,
    },
    observed: [1, 2, 3],
    needsNode: true,
  },
  'the default import of a package that has no default export': {
    files: {
      ...COMMONJS,
      ...installed('compiled', {}, { 'index.js': 'exports.__esModule = true; exports.size = 5' }),
      'probe.ts': "import all from 'compiled'\nexport const observed = all.size",
    },
    observed: 5,
    needsNode: true,
  },
  'a folder with a main file, and JavaScript beside its source': {
    files: {
      ...COMMONJS,
      'lib/package.json': { main: 'start.js' },
      'lib/index.js': "exports.entry = 'index'",
      'lib/start.js': "exports.entry = require('./built').kind",
      'lib/built.js': "exports.kind = 'compiled'",
      'lib/built.ts': "export const kind = 'source'",
      'probe.ts': "export { entry as observed } from './lib'",
    },
    observed: 'compiled',
    needsNode: true,
  },
  'subpath imports that name the compiled file': {
    files: {
      'package.json': { ...MODULE, imports: { '#lib/*': './lib/*.js' } },
      'lib/size.ts': 'export const size: number = 5',
      'probe.ts': "export { size as observed } from '#lib/size'",
    },
    observed: 5,
  },
  'no package.json and no tsconfig.json': {
    files: { 'probe.ts': 'export const observed = [typeof __dirname, await 1, typeof import.meta.url]' },
    observed: ['string', 1, 'string'],
    needsNode: true,
  },
}
