import { dirname } from 'node:path'
import { describe, expect, test } from 'vitest'
import { useProgramFolders } from '../../test/simulation/sandbox-driver.js'
import { serviceCheck } from './service-check.js'

const write = useProgramFolders()

function checkOf(packages: string, files: Record<string, string>): string {
  const dependencies = Object.fromEntries(packages.split(' ').map((name) => [name, '*']))
  const manifest = write({ 'package.json': JSON.stringify({ dependencies }), 'src/main.ts': '', ...files })
  return serviceCheck(dirname(manifest), 'src/main.ts').text
}

describe('variables', () => {
  // biome-ignore format: a table
  test.each([
    ['config/db.js', "const {\n  DATABASE_URL_DEVELOPMENT = 'postgres://localhost',\n} = process.env", "DATABASE_URL_DEVELOPMENT: 'postgres://db/app'"],
    ['src/a.ts', "configService.getOrThrow<string>('POSTGRES_HOST')", "POSTGRES_HOST: 'db'"],
    ['src/a.ts', 'z.object({ REDIS_PORT: z.number() })', "REDIS_PORT: '6379'"],
    ['src/a.ts', 'process.env.JWT_SECRET', "JWT_SECRET: 'a-placeholder"],
    ['src/a.ts', 'process.env.MONGO_DB_URL', "// MONGO_DB_URL: ''"],
    ['.env.example', 'STORE=postgres://user:password@example.invalid/shop', "STORE: 'postgres://db/app'"],
  ])('are found in %s: %s', (file, text, line) => {
    expect(checkOf('pg ioredis', { [file]: text })).toContain(`        ${line}`)
  })
})

describe('the schema', () => {
  const source = (address: string) => ({ 'src/migrations/1.ts': '', 'src/db.ts': `new DataSource({ ${address} })` })

  // biome-ignore format: a table
  test.each<[string, string, Record<string, string>, string]>([
    ['is left to a service that migrates', 'knex', { 'src/main.ts': "import './db.js'", 'src/db.ts': 'knex.migrate\n.latest()', 'migrations/1.sql': '' }, 'migrate.latest()'],
    ['is not left to a script', 'drizzle-orm', { 'src/migrate.ts': 'await migrate(db)', 'src/db/drizzle/1/migration.sql': '' }, "new URL('src/db/drizzle/'"],
    ['is a file that creates tables', 'pg', { 'sql/a.sql': 'select 1', 'sql/b.sql': 'CREATE TABLE a ()' }, "new URL('sql/b.sql'"],
    ['is what Compose mounts', 'pg', { 'a.sql': 'create table a ()', 'b.sql': '', 'compose.yml': '- ./b.sql:/docker-entrypoint-initdb.d/b.sql' }, "new URL('b.sql'"],
    ['includes that of a session store', 'connect-pg-simple', {}, 'connect-pg-simple/table.sql'],
    ['comes from Sequelize', 'sequelize-cli', { 'migrations/1.js': '' }, 'db:migrate --migrations-path migrations --url "$DATABASE_URL"'],
    ['comes from Knex', 'knex', { 'db/migrations/1.js': '' }, 'connection: process.env.DATABASE_URL, migrations: { directory: "db/migrations" }'],
    ['comes from TypeORM', 'typeorm', source('host: process.env.MAIN_DB_HOST, port: +process.env.MAIN_DB_PORT'), 'MAIN_DB_HOST="$PGHOST" MAIN_DB_PORT="$PGPORT" typeorm-ts-node-commonjs migration:run -d src/db.ts'],
    ['warns that a command might reach another server', 'typeorm', source('host: process.env.DB_HOST, port: 5432'), 'CAN CHANGE YOUR OWN DATABASE'],
    ['comes from a folder with line breaks in its name', 'node-pg-migrate', { 'a\n\u2028b/migrations/1.js': '' }, 'a\\n\\u2028b'],
  ])('%s', (_, tool, files, text) => {
    const check = checkOf(`pg ${tool}`, files)
    expect(check).toContain(text)
    expect(check.replace(/^ *\/\/.*/gm, '')).not.toMatch(/command|cwd/)
  })
})
