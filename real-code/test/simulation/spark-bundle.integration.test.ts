/** Tests which files of a project are shipped to executors. */
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { loadedPrograms } from '../../../runner/loading/program-sources.js'
import { bundleOf } from '../../../sharding/spark/bundle.js'
import { folder } from '../../../test/cli/run.js'
import { bundleProgram } from '../../simulation/sandbox/bundle.js'

const STORE = 'app/node_modules/.pnpm/left@1/node_modules'
const SHIPPED = {
  'app/model.ts':
    "import './lib/a.js'; import '@/b'; import 'left'; import 'linked'; import 'node:fs'; import 'faultline'",
  'app/lib/a.ts': "import data from './data.json'; export default data",
  'app/lib/data.json': '{}',
  'app/src/b.ts': '',
  'app/package.json': '{"type":"module"}',
  'app/tsconfig.json': '{ // with a comment\n "extends": "../base" }',
  'app/tables/one.csv': '',
  'base.json': '{"compilerOptions":{"paths":{"@/*":["./app/src/*"]}}}',
  [`${STORE}/left/package.json`]: '{"dependencies":{"right":"1"}}',
  [`${STORE}/left/index.js`]: '',
  [`${STORE}/left/table.bin`]: '',
  [`${STORE}/right/package.json`]: '{}',
  'linked/package.json': '{"main":"main.js"}',
  'linked/main.js': '',
  'app/program.ts': "import './lib/step.js'; import 'client'; import 'pg'; import 'redis'",
  'app/lib/step.ts': '',
  'app/fake-pg.ts': '',
  'app/node_modules/client/package.json': '{}',
  'app/node_modules/client/index.js': '',
  [`${STORE}/fake-redis/package.json`]: '{}',
  [`${STORE}/fake-redis/index.js`]: '',
}
const UNRELATED = [
  ...['app/.env', 'app/other.ts', 'app/tables/.env', 'app/node_modules/unused/package.json'],
  ...[`${STORE}/left/.env`, 'linked/.env', 'linked/credentials.json'],
]

test('ships imports, simulated programs, their packages and their configuration, and nothing else', async () => {
  const root = realpathSync(folder())
  for (const [name, text] of [...Object.entries(SHIPPED), ...UNRELATED.map((name) => [name, '{}'] as const)]) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), text)
  }
  symlinkSync(join(root, STORE, 'left'), join(root, 'app/node_modules/left'))
  symlinkSync(join(root, 'linked'), join(root, 'app/node_modules/linked'))
  symlinkSync(join(root, STORE, 'fake-redis'), join(root, 'app/node_modules/fake-redis'))
  bundleProgram(join(root, 'app/program.ts'), { pg: './fake-pg.ts', redis: 'fake-redis' })
  // Other test files in this process have loaded programs too.
  const programs = loadedPrograms().filter(({ entry }) => entry.startsWith(root))
  programs.push({ entry: join(root, 'deleted/program.ts'), files: [], aliases: [] })
  const { files, links, main, compilers } = await bundleOf(
    [join(root, 'app/model.ts')],
    [join(root, 'app/tables')],
    programs,
  )
  const own = files.filter((file) => file.startsWith(root)).map((file) => relative(root, file))
  expect(own).toEqual(Object.keys(SHIPPED).sort())
  expect(links).toEqual(
    expect.arrayContaining([
      [join(root, 'app/node_modules/left'), '.pnpm/left@1/node_modules/left'],
      [join(root, 'app/node_modules/fake-redis'), '.pnpm/left@1/node_modules/fake-redis'],
      [join(root, 'app/node_modules/linked'), '../../linked'],
    ]),
  )
  expect(files).toContain(main)
  expect(files.filter((file) => /\/node_modules\/(vitest|typescript)\//.test(file))).toEqual([])
  expect(compilers).toContain(`${process.platform}-${process.arch}`)
})
