/**
 * Tests the packed package in a typical backend project: CommonJS, TypeScript 5, and pnpm's strict node_modules. pnpm
 * and the project's packages come from the npm registry; without one the tests fail rather than being skipped.
 * @module-tag long
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Ended, LONG, run } from '../cli/run.js'
import { install, npm, PACK, succeeds } from './npm.js'

const REPOSITORY = join(import.meta.dirname, '../..')
const top = mkdtempSync(join(tmpdir(), 'faultline-pnpm-'))
afterAll(() => rmSync(top, { recursive: true, force: true }), LONG.testMs)
const app = join(top, 'app')

const exec = (command: string, args: readonly string[]): Promise<Ended> =>
  run(command, args, { cwd: app, env: { NO_COLOR: '1', CI: '1' }, ...LONG })
const pnpm = (args: string) => exec(join(top, 'node_modules/.bin/pnpm'), args.split(' '))

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(app, name)), { recursive: true })
    writeFileSync(join(app, name), text)
  }
}

/** Application code. Compiled for ES2022, the redeclared field would be `undefined`, which hides a wrong quorum. */
const quorum = (votes: number) => `import { basename } from 'node:path'
export const NAME = \`raft-\${basename(__dirname)}\`
class Policy {
  votes?: number
  constructor(votes: number) { this.votes = votes }
}
class ElectionPolicy extends Policy {
  votes!: number
}
export const policy = new ElectionPolicy(${votes})
`

const MODEL = `import { suite, vocabularyOf } from 'faultline'
import { at, raft, threeNodes, write } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'
import { Range } from 'immutable'
import { NAME, policy } from './quorum'

const { protocol, variant } = vocabularyOf(raft)
const servers = Range(1, 6).map((i) => \`server\${i}\` as const).toArray()
const five = protocol({
  ...raft.definition,
  name: NAME,
  configs: {
    five: { ...threeNodes, servers: 5, clients: servers.map((id, i) => at(id, write(i))), heartbeats: false, timeouts: 2 },
  },
})

// A candidate that has the policy's number of votes acts as if every server had answered alike.
const withPolicy = variant(five, 'policy', (original) => ({
  server: {
    receive: {
      vote: (state, vote, context) => {
        const isEnough = vote.granted && vote.term === state.currentTerm && state.votes.add(vote.from).size >= policy.votes
        return original.server.receive.vote(isEnough ? state.set('votes', state.votes.union(servers)) : state, vote, context)
      },
    },
  },
}))

// Three votes are no majority of the six servers that a generated world may have.
export const elections = suite(withPolicy, propertiesOf(raft, 'election safety'), { worlds: { servers: 5 } })
`

const LIMITS = { runs: 300, states: 2000 }

beforeAll(async () => {
  const { stdout } = await npm(REPOSITORY, [...PACK, top])
  writeFileSync(join(top, 'package.json'), '{"private":true}')
  await install(top, 'pnpm@10')
  const compilerOptions = { target: 'es2021', module: 'nodenext', strict: true }
  write({
    'package.json': '{"name":"app","private":true,"type":"commonjs"}',
    'tsconfig.json': JSON.stringify({
      compilerOptions: { ...compilerOptions, esModuleInterop: true, skipLibCheck: true, outDir: 'build' },
      include: ['src'],
    }),
    'src/quorum.ts': quorum(3),
    'src/elections.check.ts': MODEL,
    'src/by-api.ts': `import { check } from 'faultline/api'
      import { elections } from './elections.check'
      async function main() {
        for (const target of [elections, 'src/elections.check.ts'])
          console.log((await check(target, { ...${JSON.stringify(LIMITS)}, workers: 1 })).verdict)
      }
      void main()`,
    'test/elections.test.ts': `import { testSuite } from 'faultline/vitest'
      import { elections } from '../src/elections.check'
      testSuite(elections, ${JSON.stringify(LIMITS)})`,
  })
  const packages = `../${stdout.trim()} immutable@5 vitest@4 typescript@5.9 @types/node@26`
  await succeeds(pnpm(`add --save-dev --ignore-scripts --store-dir ../store ${packages}`))
}, 2 * LONG.testMs)

test.each([
  { votes: 3, code: 0, verdict: 'valid' },
  { votes: 2, code: 1, verdict: 'invalid' },
])('five Raft servers that elect with $votes votes are $verdict in the CLI, the API and Vitest', async (expected) => {
  expect(existsSync(join(app, 'node_modules/esbuild'))).toBe(false)
  write({ 'src/quorum.ts': quorum(expected.votes) })
  rmSync(join(app, 'build'), { recursive: true, force: true })
  const cli = await pnpm(`exec faultline check . --runs ${LIMITS.runs} --states ${LIMITS.states} --no-database`)
  const vitest = await pnpm('exec vitest run')
  for (const { code, stdout, stderr } of [cli, vitest]) {
    expect(code, stdout + stderr).toBe(expected.code)
    expect((stdout + stderr).includes('VIOLATED: election safety')).toBe(expected.code === 1)
  }
  expect(cli.stdout).toContain('raft-src')
  await succeeds(pnpm('exec tsc --noCheck'))
  const api = await succeeds(exec(process.execPath, ['build/by-api.js']))
  expect(api.stdout).toBe(`${expected.verdict}\n`.repeat(2))
})

test.each([
  ['nodenext', 'nodenext'],
  ['node20', 'node16'],
  ['preserve', 'bundler'],
])('every entry point and the async scaffold type-check with module %s', async (module, resolution) => {
  const { exports } = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8'))
  const entries = Object.keys(exports)
    .filter((entry) => !entry.endsWith('.json'))
    .map((entry) => entry.replace('.', 'faultline').replace('*', 'raft'))
  const template = join(REPOSITORY, 'cli/init/template/async')
  const scaffold = readdirSync(template).filter((name) => name.endsWith('.ts'))
  write({
    ...Object.fromEntries(scaffold.map((name) => [`types/${name}`, readFileSync(join(template, name), 'utf8')])),
    'types/all.ts': `${entries.map((entry, i) => `export * as entry${i} from '${entry}'`).join('\n')}
      import { join } from 'node:path'
      import type { ViewOf } from 'faultline'
      import { type ProgramPath, simulation } from 'faultline/simulation'
      const file: ProgramPath<typeof import('./roles.js')> = join(__dirname, 'roles.ts')
      const typed = simulation({ name: 'typed', file, cluster: { server: 1 } })
      export const known = (view: ViewOf<typeof typed>) => view.nodes.server
      // @ts-expect-error: the program has no such role
      simulation({ name: 'wrong', file, cluster: { server: 1 }, workload: [[{ f: 'unknown' }]] })`,
  })
  const files = [...scaffold, 'all.ts'].map((name) => `types/${name}`).join(' ')
  const options = `--module ${module} --moduleResolution ${resolution} --target es2022 --strict --skipLibCheck`
  await succeeds(pnpm(`exec tsc --noEmit ${options} ${files}`))
  rmSync(join(app, 'types'), { recursive: true })
})
