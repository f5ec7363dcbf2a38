/** Copies a shipped model with the installed package, deletes one of its properties, and runs `mutate` on the copy. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { Installation } from './async-guide.js'

const DELETED = '    reportMatchesRun,\n'
/** The one that only the deleted property catches, and one that the suite accepts. */
const MUTANTS = 'upsert: skip orderCount|run.recover: drop send upsert'

/** The copy is made inside `app`, whose installation it shares. */
export async function findGapInCopiedModel({ app, sh }: Pick<Installation, 'app' | 'sh'>): Promise<void> {
  const copy = join(app, 'sink')
  try {
    const copied = await sh(app, 'npx faultline init --from idempotent-sink sink')
    expect(copied.code, copied.stderr).toBe(0)
    const file = join(copy, 'idempotent-sink.check.ts')
    const source = readFileSync(file, 'utf8')
    expect(source).toContain(DELETED)
    writeFileSync(file, source.replace(DELETED, ''))

    const command = `npx faultline mutate sink/idempotent-sink.check.ts --strict --quick --workers 1 --only '${MUTANTS}'`
    const { code, stdout, stderr } = await sh(app, command)
    // A quick check samples the large configurations, so the mutant that no property notices is undecided.
    expect(code, stdout + stderr).toBe(2)
    expect(stdout).toContain(
      'sink.orderCount ends differently, and no property notices (1)\n  sink.receive.upsert: skip orderCount',
    )
    expect(stdout).toMatch(
      /It ends with sink\.orderCount = 0\. No run of the original ends like this; the most similar has [1-9]/,
    )
    // The copy keeps the suite's acceptances, so the gap is the only mutant left.
    expect(stdout).toContain('2 mutants · 1 accepted · 0 survived · 1 undecided\n')
  } finally {
    rmSync(copy, { recursive: true, force: true })
  }
}
