/** Tests the import rules in tools/import-rules.jsonc by linting imports that must be rejected, and some that must be allowed. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { folder } from '../cli/run.js'
import { filesBelow } from './source.js'

const top = new URL('../../', import.meta.url)
const rules = readFileSync(new URL('tools/import-rules.jsonc', top), 'utf8')

const REFUSED = {
  'kernel/base/a.ts': "import '../index.js'",
  'kernel/guards/slips/a.ts': "import type { A } from '../../system/system.js'",
  'properties/kinds/a.ts': "import '../suites/raft/suite.js'",
  'explore/judging/a.ts': "import '../random/sample/sampler.js'",
  'explore/exhaustive/explicit/a.ts': "import '../symbolic/index.js'",
  'explore/exhaustive/explicit/b.ts': "import '../../verdicts/ledger/index.js'",
  'explore/random/a.ts': "import '../../properties/suites/raft/suite.js'",
  'runner/check/b.ts': "import type { Suite } from '../../properties/index.js'",
  'cli/text/a.ts': "import '../../properties/suites/raft/suite.js'",
  'runner/workers/a.ts': "import type { A } from '../check/index.js'",
  'api/a.ts': "import '../cli/print.js'",
  'runner/loading/a.ts': "import type { A } from '../workers/index.js'",
  'runner/check/phases/a.ts': "import type { A } from '../../exhaust/plan.js'",
  'runner/a.ts': "import '../real-systems/audit/index.js'",
  'runner/check/a.ts': "import type { A } from '../../sharding/shards/index.js'",
  'api/b.ts': "import '../real-code/logs/index.js'",
  'cli/commands/a.ts': "await import('../../sharding/cli/index.js')",
  'api/check.ts': "import '../sharding/shards/codec.js'",
  'real-systems/recording/a.ts': "import '../../real-code/simulation/index.js'",
  'real-systems/audit/a.ts': "import 'node:fs'",
  'real-systems/recording/b.ts': "import '../servers/proxy.js'",
  'real-code/a.ts': "import '../api/index.js'",
  'real-code/b.ts': "import '../real-systems/audit/index.js'",
  'real-code/logs/a.ts': "import '../test/logs/models.js'",
  'sharding/shards/a.ts': "import '../../cli/print.js'",
  'sharding/shards/b.ts': "import '../../runner/check/plan.js'",
  'cli/b.ts': "import '../runner/check/plan.js'",
  'cli/d.ts': "import '../properties/kinds/suite.js'",
  'cli/c.ts': "await import('../real-systems/audit/command/index.js')",
  'explore/c.ts': "import '../kernel/system/events.js'",
  'cli/a.ts': "import '../test/protocols.js'",
  'kernel/system/a.ts': "import '../../models/two-phase-commit/index.js'",
  'checkers/a.ts': "import type { A } from '../kernel/index.js'",
  'models/x/a.ts': "export { a } from '../../properties/index.js'",
  'traces/a.ts': "import '../explore/index.js'",
  'explore/a.ts': "import '../cli/main.js'",
  'explore/b.ts': "await import('../tools/bench/main.js')",
  'properties/a.ts': "import '../test/protocols.js'",
  'traces/viewer/a.tsx': "import '../../explore/index.js'",
  'kernel/a.ts': "import 'fast-check'",
  'kernel/b.ts': "import 'node:fs'",
  'kernel/c.ts': "import 'faultline'",
  'examples/a.ts': "import '../kernel/index.js'",
}
const ALLOWED = {
  'runner/check/y.ts': "import '../../properties/kinds/index.js'",
  'runner/loading/shipped.ts': "await import('../../properties/index.js')",
  'real-systems/cli/z.ts': "import '../../properties/index.js'",
  'cli/command-table.ts': "import '../real-code/cli/index.js'",
  'api/index.ts': "import '../sharding/api/index.js'",
  'sharding/cli/z.ts': "import '../../cli/print.js'",
  'real-code/simulation/z.ts': "import '../../real-systems/servers/index.js'",
  'real-code/test/z.ts': "import '../../test/protocols/minimal.js'",
  'runner/exhaust/z.ts': "import '../check/plan.js'",
  'checkers/z.ts': "import '../kernel/base/index.js'",
  'cli/z.ts': "import '../runner/check/index.js'\nimport '../properties/internal.js'",
  'runner/check/z.ts': "import '../../traces/report/index.js'\nimport 'node:fs'",
  'kernel/z.test.ts': "import '../test/protocols.js'",
  'kernel/z.ts': "import 'node:crypto'",
  'examples/z.ts': "import 'faultline/history'",
  'kernel/system/z.ts': "import '../guards/run-guarded.js'",
  'runner/workers/z.ts': "import '../platform/index.js'\nimport '../../kernel/index.js'",
  'explore/random/z.ts': "import 'fast-check'",
}

test('rejects exactly the imports that violate the layering', () => {
  const cwd = folder()
  for (const [path, text] of Object.entries({ ...REFUSED, ...ALLOWED, 'biome.jsonc': rules })) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true })
    writeFileSync(join(cwd, path), text)
  }
  const biome = fileURLToPath(new URL('node_modules/@biomejs/biome/bin/biome', top))
  const { stdout } = spawnSync(process.execPath, [biome, 'lint', '--reporter=github'], { cwd, encoding: 'utf8' })
  const refused = [...stdout.matchAll(/noRestrictedImports,file=([^,]+)/g)].map(([, path]) =>
    path!.replace(`${cwd}/`, ''),
  )
  expect(refused.sort()).toEqual(Object.keys(REFUSED).sort())
})

test('the rules and the architecture page are those that the layers generate', async () => {
  const { layerFiles } = await import(new URL('tools/import-rules.mjs', top).href)
  for (const [path, content] of layerFiles) expect(readFileSync(new URL(path, top), 'utf8'), path).toBe(content)
})

test('every folder, and every layer of the core, has a rule', () => {
  const layer = /^(kernel|explore|properties|runner)\/(?!catalogue-tests)[^/]+\/|^[^/]+\//
  const folders = new Set(filesBelow(top, /\.tsx?$/).flatMap(({ path }) => layer.exec(path)?.[0] ?? []))
  expect([...folders].filter((name) => !rules.includes(`"${name}*`))).toEqual([])
})
