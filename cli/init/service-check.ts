/** The check file that `init --service` adds to a project. Its roles and variables follow what the project shows. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { parseEnv } from 'node:util'
import { findInAncestors, readText, statOf, UsageError } from '../../runner/platform/index.js'

/** Plain JavaScript in an ES module loads in every project, and stays out of its build. */
export const SERVICE_CHECK_FILE = 'service.check.mjs'

const POSTGRES_DRIVERS = ['pg', 'postgres', 'pg-promise', 'slonik', '@prisma/adapter-pg', '@mikro-orm/postgresql']
const REDIS_DRIVERS = ['redis', 'ioredis', 'iovalkey', '@redis/client', 'bullmq', 'bull']
const SCHEMAS = ['schema.sql', 'db/schema.sql', 'prisma/migrations/', 'drizzle/', 'migrations/', 'db/migrations/']
/** Never `.env`, which holds real secrets. */
const EXAMPLE_VARIABLES = ['.env.example', '.env.sample']

const quote = (text: string): string =>
  `'${JSON.stringify(text)
    .slice(1, -1)
    .replace(/\\(.)|'/g, (all, escaped) => (escaped === '"' ? '"' : escaped ? all : "\\'"))}'`

function dependenciesOf(entry: string): string[] {
  const manifest = findInAncestors(entry, 'package.json')
  try {
    const { dependencies, devDependencies } = manifest ? JSON.parse(readText(manifest)) : ({} as Record<string, object>)
    return Object.keys({ ...dependencies, ...devDependencies })
  } catch (error) {
    throw new UsageError(`cannot read ${manifest}: ${(error as Error).message} (nothing was written)`)
  }
}

function variablesReadBelow(folder: string): string[] {
  const names = readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return /^(\.|node_modules$)/.test(entry.name) ? [] : variablesReadBelow(path)
    const text = entry.isFile() && /\.[cm]?[jt]s$/.test(entry.name) ? readFileSync(path, 'utf8') : ''
    return text.match(/(?<=\bprocess\.env(\.|\[['"]))[A-Z]\w*/g) ?? []
  })
  return [...new Set(names)].sort()
}

function postgresRole(folder: string): string {
  const hasSql = (path: string): boolean =>
    statOf(path)?.isDirectory()
      ? readdirSync(path, { recursive: true, encoding: 'utf8' }).some((name) => name.endsWith('.sql'))
      : existsSync(path)
  const schema = SCHEMAS.find((name) => hasSql(join(folder, name)))
  return schema === undefined
    ? "// The schema, unless the service creates it, and the rows that the requests need.\n    db: postgres({ setup: '' }),"
    : `// Add the rows that the requests need to this list, as SQL.\n    db: postgres({ setup: [new URL('${schema}', import.meta.url)] }),`
}

/** `given` is the entry file, from `folder` or from the working directory. */
export function serviceCheck(folder: string, given: string): string {
  const entry = [resolve(folder, given), resolve(given)].find((path) => statOf(path)?.isFile())
  if (entry === undefined)
    throw new UsageError(`expected --service to name the file that calls listen(), got ${given}: there is no such file`)
  const dependencies = dependenciesOf(entry)
  const [hasPostgres, hasRedis] = [POSTGRES_DRIVERS, REDIS_DRIVERS].map((names) =>
    names.some((name) => dependencies.includes(name)),
  )
  const example = EXAMPLE_VARIABLES.map((name) => join(folder, name)).find(existsSync)
  const read = variablesReadBelow(dirname(entry))
  const mayRead = (name: string): boolean => read.length === 0 || read.includes(name)
  const known = Object.entries({
    ...(example === undefined ? {} : parseEnv(readText(example))),
    ...(hasPostgres && mayRead('DATABASE_URL') && { DATABASE_URL: 'postgres://db/app' }),
    ...(hasRedis && mayRead('REDIS_URL') && { REDIS_URL: 'redis://cache' }),
  })
  const variables = [
    ...known.map(([name, value]) => `${/^[a-z_]\w*$/i.test(name) ? name : quote(name)}: ${quote(value)},`),
    ...read.filter((name) => !known.some(([each]) => each === name)).map((name) => `// ${name}: '',`),
  ].map((line) => `\n        ${line}`)
  const servers = [...(hasPostgres ? [postgresRole(folder)] : []), ...(hasRedis ? ['cache: redis(),'] : [])]
  const imports = ['behavesSerially', 'httpService', hasPostgres && 'postgres', hasRedis && 'redis', 'request']
  return `import { suite } from 'faultline'
import { ${imports.filter(Boolean).join(', ')}, simulation } from 'faultline/simulation'

const service = simulation({
  name: 'service',
  roles: {
    api: httpService({
      entry: ${quote(relative(folder, entry).replaceAll(sep, '/'))},
      // All that the service sees of process.env. It reaches a role by its name, as the host.
      env: {${variables.join('')}${variables.length > 0 ? '\n      ' : ''}},
    }),${servers.map((role) => `\n    ${role}`).join('')}
  },
  // One list for each client. Replace these with two requests that change the same data.
  workload: [
    [request('POST /replace-me', { body: { n: 10 } })],
    [request('POST /replace-me', { body: { n: 5 } })],
  ],
})

export const checks = suite(service, [behavesSerially()])
`
}
