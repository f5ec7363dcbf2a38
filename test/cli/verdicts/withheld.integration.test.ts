/** A doubtful result neither removes a saved failure, nor lets a planted bug look harmless. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { CheckOutput } from '../../../api/index.js'
import { folder, quickly, reloading } from '../run.js'

/** Checks each version of a machine in turn, in one folder. Returns the saved failures that each check reported. */
async function savedAfter(...versions: { readonly definition: string; readonly properties: string }[]) {
  const [cwd, reported] = [folder(), [] as unknown[]]
  for (const { definition, properties } of versions) {
    const model = `import { always, assert, sometimes } from 'faultline'
      import { anyValue, variables } from 'faultline/machine'
      import { machineSuite } from 'faultline/properties'
      const { machine } = variables(() => ({ n: anyValue() }))
      const counter = machine({ name: 'counter', configs: { only: {} }, init: () => ({ n: 0 }), ${definition} })
      export const checks = machineSuite(counter, [${properties}])`
    writeFileSync(join(cwd, 'model.ts'), model)
    const { stdout } = await reloading('check model.ts --runs 20 --states 100 --workers 1 --json', { cwd })
    reported.push((JSON.parse(stdout) as CheckOutput).targets[0]!.saved?.[0])
  }
  return reported.slice(1)
}

const SMALL = "always('small', ({ n }) => n < 3)"

test('a failure that cannot be followed is retired by a proof, but not by one that a constraint cuts off', async () => {
  const saved = await savedAfter(
    { definition: 'actions: () => ({ Add: ({ n }) => n < 5 && { n: n + 1 } })', properties: SMALL },
    {
      definition: 'constraint: () => ({ n }) => n < 2, actions: () => ({ Add: ({ n }) => n < 5 && { n: n + 1 } })',
      properties: SMALL,
    },
    { definition: 'actions: () => ({ Add: ({ n }) => n < 2 && { n: n + 1 } })', properties: SMALL },
  )
  expect(saved).toMatchObject([{ status: 'kept' }, { status: 'mended' }])
})

test('a failed assertion stays saved while the check leaves anything undecided', async () => {
  const asserting = (limit: number) =>
    `actions: () => ({ Add: ({ n }) => { assert(n < ${limit}, 'too large'); return n < 2 && { n: n + 1 } } })`
  const saved = await savedAfter(
    { definition: asserting(1), properties: SMALL },
    { definition: asserting(9), properties: `${SMALL}, sometimes('large', ({ n }) => n > 5)` },
    { definition: asserting(9), properties: SMALL },
  )
  expect(saved).toMatchObject([
    { status: 'kept', reason: 'the check did not decide the property' },
    { status: 'mended' },
  ])
})

test('runs that are too short to catch the planted bug of an edited copy do not make it harmless', async () => {
  const cwd = folder()
  await quickly('init copy --from two-phase-commit', { cwd })
  const model = join(cwd, 'copy/models/two-phase-commit/model.ts')
  writeFileSync(model, readFileSync(model, 'utf8').replace('state.decision ?? decision', 'state.decision || decision'))
  const bug = 'copy/two-phase-commit.check.ts/impatient-participant'
  const { stdout } = await quickly(`check ${bug} --expected --runs 50 --depth 5 --states 0 --workers 1 --json`, {
    cwd,
  })
  expect((JSON.parse(stdout) as CheckOutput).targets[0]!.properties).toContainEqual(
    expect.objectContaining({ verdict: 'unknown', reason: expect.stringContaining('may be too short for this bug') }),
  )
})
