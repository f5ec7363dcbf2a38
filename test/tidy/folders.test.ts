/** Tests the import rules of tools/layers.mjs by linting imports that must be rejected, and some that must be allowed. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { folder } from '../cli/run.js'

const top = new URL('../../', import.meta.url)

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
  'kernel/d.ts': "import 'fs'",
  'site/a.ts': "import '../test/protocols.js'",
  'index.ts': "export * from './runner/check/index.js'",
  'explore/d.ts': "import '../models/raft/index.js'",
  'runner/check/c.ts': "import '../../traces/viewer/index.js'",
  'properties/kinds/b.ts': "export { raft } from '../../models/raft/index.js'",
  'properties/kinds/c.ts': "export * from '../catalogue.js'",
  'runner/check/d.ts': "type A = typeof import('../../real-code/simulation/index.js')",
  'kernel/base/events/a.ts': "type A = import('../../system/system.js').System",
  'runner/check/e.ts': 'await import(`../../real-code/simulation/index.js`)',
  'runner/platform/a.ts': "import '../../runner/check/index.js'",
  'kernel/base/b.ts': "import './../system/system.js'",
  'runner/check/a/b/c/d/a.ts': "import '../../../../../history/index.js'",
  'models/x/b.ts': "import '../../index.js'",
  'kernel/new/a.ts': '',
  'new/a.ts': '',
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
  'runner/check/x.ts': "import '../../properties/oracles/index.js'",
  'traces/viewer/z.tsx': "import './explore/panel.js'",
  'tools/bench/z.ts': "import '../../test/protocols.js'",
  'runner/check/w.ts': 'const text = "import \'../../sharding/shards/index.js\'"',
}

/** A minimal catalogue. Its entry file loads a model, and its oracles import only types. */
const CATALOGUE = {
  'properties/index.ts': "export * from './catalogue.js'",
  'properties/catalogue.ts': "import './suites/raft/suite.js'",
  'properties/suites/raft/suite.ts': "import '../../../models/raft/model.js'",
  'properties/oracles/index.ts': "import type { A } from '../../models/index.js'",
}

function lintImports(files: Record<string, string>) {
  const cwd = folder()
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true })
    writeFileSync(join(cwd, path), text)
  }
  const linter = fileURLToPath(new URL('tools/lint-imports.mjs', top))
  return spawnSync(process.execPath, [linter], { cwd, encoding: 'utf8' })
}

test('rejects exactly the imports that violate the layering', () => {
  const { status, stderr } = lintImports({ ...REFUSED, ...ALLOWED, ...CATALOGUE })
  const refused = [...stderr.matchAll(/^(\S+):1: /gm)].map(([, path]) => path)
  expect(refused.sort(), stderr).toEqual(Object.keys(REFUSED).sort())
  expect(status).toBe(1)
  expect(stderr).toContain("runner/check/a.ts:1: '../../sharding/shards/index.js' is refused: sharding/ is a leaf.")
  expect(stderr).toContain('kernel/new/a.ts:1: kernel/new/ has no place among the layers.')
})

test('passes a tree with only allowed imports', () => {
  expect(lintImports({ ...ALLOWED, ...CATALOGUE })).toMatchObject({ status: 0, stderr: '' })
})

test('the tables of the architecture page are those that the layers generate', async () => {
  const { layerPages } = await import(new URL('tools/layer-tables.mjs', top).href)
  for (const [path, content] of layerPages) expect(readFileSync(new URL(path, top), 'utf8'), path).toBe(content)
})
