/** The check file that `init --service` adds to a project. Its roles and variables follow what the project shows. */
import { join, relative, resolve, sep } from 'node:path'
import { statOf, UsageError } from '../../../runner/platform/index.js'
import { ServiceProject } from './service-project.js'
import { type ServiceSchema, serviceSchema } from './service-schema.js'
import { type ServiceVariable, serviceVariables } from './service-variables.js'

/** Plain JavaScript in an ES module loads in every project, and stays out of its build. */
export const SERVICE_CHECK_FILE = 'service.check.mjs'

const POSTGRES_DRIVERS = ['pg', 'postgres', 'pg-promise', 'slonik', '@prisma/adapter-pg', '@mikro-orm/postgresql']
const REDIS_DRIVERS = ['redis', 'ioredis', 'iovalkey', '@redis/client', 'bullmq', 'bull']

const COMMAND_WARNING = [
  'The database has no tables until you add them here, as SQL or by enabling the command below.',
  'That command is a guess, and runs outside the simulation. It CAN CHANGE YOUR OWN DATABASE if a',
  'migration, or a file that it imports, takes its connection from .env or a configuration file.',
  'Enable it only after checking that they all use DATABASE_URL, DB_HOST and the like as given.',
]

/** A line separator is escaped, because it would end a comment. */
const quote = (text: string): string =>
  `'${JSON.stringify(text)
    .slice(1, -1)
    .replace(/[\u2028\u2029]/g, (separator) => `\\u${separator.charCodeAt(0).toString(16)}`)
    .replace(/\\(.)|'/g, (all, escaped) => (escaped === '"' ? '"' : escaped ? all : "\\'"))}'`

/** Those without a value come last, as comments. */
function variableLines(variables: readonly ServiceVariable[]): string[] {
  const keyOf = (name: string): string => (/^[a-z_]\w*$/i.test(name) ? name : quote(name))
  return [
    ...variables.flatMap(({ name, value }) => (value === undefined ? [] : `${keyOf(name)}: ${quote(value)},`)),
    ...variables.flatMap(({ name, value }) => (value === undefined ? `// ${keyOf(name)}: '',` : [])),
  ].map((line) => `\n        ${line}`)
}

/** `root` is the project's folder, from that of the check file. */
function postgresRole(schema: ServiceSchema, root: string): string {
  const urlOf = (path: string): string =>
    `new URL(${quote(`${root}${path}`.replace(/[%#?]/g, encodeURIComponent) || './')}, import.meta.url)`
  const withSteps = (steps: readonly string[]): string =>
    `// Add the rows that the requests need to this list, as SQL.\n    db: postgres({ setup: [${steps.join(', ')}] }),`
  switch (schema.type) {
    case 'self':
      return `// The service creates its own tables, with ${schema.call}. Rows for the requests go in the option before.\n    db: postgres(),`
    case 'files':
      return withSteps(schema.paths.map(urlOf))
    case 'command':
      return [
        'db: postgres({',
        '  setup: [',
        ...COMMAND_WARNING.map((line) => `    // ${line}`),
        `    // { command: ${quote(schema.command)}, cwd: ${urlOf('')} },`,
        '  ],',
        '}),',
      ].join('\n    ')
    case 'unknown':
      return "// The schema, unless the service creates it, and the rows that the requests need.\n    db: postgres({ setup: '' }),"
  }
}

export interface ServiceCheck {
  readonly text: string
  /** Whether it has a migration command, as a comment. */
  readonly suggestsCommand: boolean
}

/** `given` is the entry file, from `folder` or from the working directory. */
export function serviceCheck(folder: string, given: string): ServiceCheck {
  const entry = [resolve(folder, given), resolve(given)].find((path) => statOf(path)?.isFile())
  if (entry === undefined)
    throw new UsageError(`expected --service to name the file that calls listen(), got ${given}: there is no such file`)
  const project = new ServiceProject(entry)
  const hasPrisma = project.files.some(
    (name) => name.endsWith('.prisma') && /"postgres(ql)?"/.test(project.read(name)!),
  )
  const [hasPostgres, hasRedis] = [hasPrisma || project.has(...POSTGRES_DRIVERS), project.has(...REDIS_DRIVERS)]
  const found = serviceVariables(project, hasPostgres, hasRedis)
  const variables = variableLines(found)
  const root = relative(folder, join(project.root, '_')).replaceAll(sep, '/').slice(0, -1)
  const schema = hasPostgres ? serviceSchema(project, found) : undefined
  const servers = [...(schema ? [postgresRole(schema, root)] : []), ...(hasRedis ? ['cache: redis(),'] : [])]
  const imports = ['behavesSerially', 'httpService', hasPostgres && 'postgres', hasRedis && 'redis', 'request']
  const text = `import { suite } from 'faultline'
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
  return { text, suggestsCommand: schema?.type === 'command' }
}
