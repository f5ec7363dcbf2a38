/** Finds the environment variables of a service, and gives those for its servers the addresses of the roles. */
import { parseEnv } from 'node:util'
import type { AddressPart } from '../../../real-systems/servers/index.js'
import type { ServiceProject } from './service-project.js'

export type ConnectionPart = AddressPart | 'ssl'

export interface ServiceVariable {
  readonly name: string
  /** Absent if the project does not show what it should be. */
  readonly value: string | undefined
  /** Set if it describes the connection to PostgreSQL. */
  readonly part: ConnectionPart | undefined
}

/** Never `.env`, which holds real secrets. */
const EXAMPLE_FILES = ['example', 'sample', 'template', 'dist', 'local.example'].flatMap((kind) => [
  `.env.${kind}`,
  `env.${kind}`,
  `${kind}.env`,
])

const READS = [
  /\b(?:process\.env|Bun\.env|env)(?:\??\.|\[['"])([A-Z][A-Z\d_]*)\b/g,
  // As in NestJS, env-var and Prisma.
  /\b(?:[cC]onfig\w*\.get(?:OrThrow)?|env(?:\.get)?|getEnv\w*)(?:<[^>()]*>)?\(\s*['"]([A-Z][A-Z\d_]*)['"]/g,
  // As in zod, Joi, envalid and convict.
  /\b([A-Z][A-Z\d_]+): (?:(?:z|Joi|joi|v|yup|Type)\s*\.|(?:str|num|port|url|host|bool)\()/g,
  /\benv: ['"]([A-Z][A-Z\d_]*)['"]/g,
]
const DESTRUCTURING = /\{([^{}]*)\}\s*=\s*process\.env\b/g

const POSTGRES_NAME =
  /(^|_)(DATABASE|DB|POSTGRES(QL)?|PG|TYPEORM|RDS)(_|$)|^PG(HOST|PORT|USER|PASSWORD|DATABASE)$|^DIRECT_URL$/
const REDIS_NAME = /(^|_)(REDIS|VALKEY)(_|$)/
const OTHER_SERVER = /MONGO|MYSQL|SQLITE|DYNAMO|FIREBASE|UPSTASH.*REST/
/** The first match wins. */
const PARTS: readonly [ConnectionPart, RegExp][] = [
  ['url', /(^|_)(URL|URI|DSN|CONNECTION_?STRING|CONNECTION$)(_|$)/],
  ['host', /HOST(NAME)?(_|$)/],
  ['port', /(_|PG)PORT(_|$)/],
  ['user', /USER(_?NAME)?(_|$)/],
  ['password', /(PASS(WORD)?|PWD)(_|$)/],
  ['ssl', /_(SSL|TLS)$/],
  ['database', /(_NAME|_DB|_DBNAME|DATABASE)(_(DEV|DEVELOPMENT|TEST|PROD|PRODUCTION))?$/],
]
type Addresses = Partial<Record<ConnectionPart, string>>
const POSTGRES: Addresses = {
  url: 'postgres://db/app',
  host: 'db',
  port: '5432',
  user: 'app',
  password: 'app',
  database: 'app',
}
const REDIS: Addresses = { url: 'redis://cache', host: 'cache', port: '6379' }

/** A service rarely starts without these. Some libraries ask for 32 characters. */
const SECRET_NAME = /SECRET|_(API_?)?KEY$/
const NOT_TEXT = /(PUBLIC|PRIVATE|ENCRYPTION)_KEY|EXPIR|TTL|_(PATH|FILE)$/
const PLACEHOLDER = 'a-placeholder-with-32-characters'

/** The variables that packages read by themselves. */
const PACKAGE_VARIABLES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'better-auth': { BETTER_AUTH_SECRET: PLACEHOLDER, BETTER_AUTH_URL: 'http://api' },
}

function variablesReadIn(text: string): string[] {
  const destructured = [...text.matchAll(DESTRUCTURING)].flatMap(
    ([, names]) => names!.match(/(?<=(^|,)\s*)[A-Z][A-Z\d_]*/g) ?? [],
  )
  return [...READS.flatMap((pattern) => Array.from(text.matchAll(pattern), ([, name]) => name!)), ...destructured]
}

function partOf(name: string, example: string | undefined, server: RegExp, scheme: RegExp): ConnectionPart | undefined {
  if (scheme.test(example ?? '')) return 'url'
  return server.test(name) && !OTHER_SERVER.test(name)
    ? PARTS.find(([, pattern]) => pattern.test(name))?.[0]
    : undefined
}

export function serviceVariables(project: ServiceProject, hasPostgres: boolean, hasRedis: boolean): ServiceVariable[] {
  const examples: Record<string, string | undefined> = Object.assign(
    {},
    ...project.dependencies.map((name) => PACKAGE_VARIABLES[name]),
    ...EXAMPLE_FILES.map((name) => parseEnv(project.read(name) ?? '')),
  )
  const schemas = project.files.filter((name) => name.endsWith('.prisma')).map((name) => project.read(name)!)
  const read = [...project.sources.values(), ...schemas].flatMap(variablesReadIn).sort()
  // A project may hide its variables behind a helper.
  const usual =
    read.length > 0 ? [] : [hasPostgres && 'DATABASE_URL', hasRedis && 'REDIS_URL'].flatMap((name) => name || [])
  return [...new Set([...Object.keys(examples), ...read, ...usual])].map((name) => {
    const example = examples[name] || undefined
    const inRedis = hasRedis ? partOf(name, example, REDIS_NAME, /^rediss?:/) : undefined
    if (inRedis !== undefined) return { name, value: REDIS[inRedis] ?? example, part: undefined }
    const part =
      hasPostgres && !REDIS_NAME.test(name) ? partOf(name, example, POSTGRES_NAME, /^postgres(ql)?:/) : undefined
    const isSecret = SECRET_NAME.test(name) && !NOT_TEXT.test(name)
    return { name, value: (part && POSTGRES[part]) ?? example ?? (isSecret ? PLACEHOLDER : undefined), part }
  })
}
