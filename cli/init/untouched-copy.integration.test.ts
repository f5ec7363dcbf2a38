/** A copy gets no direct runs only while all of its files are as shipped. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Suite } from '../../properties/kinds/index.js'
import { isUntouchedCopy } from '../../runner/loading/copies.js'
import { FIRST_EDITS } from './first-edits.js'
import { shippedModelTemplate } from './shipped-model.js'

test.each(Object.keys(FIRST_EDITS))('an edit in any file of the copy of %s is noticed', (name) => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-copy-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const files = [...shippedModelTemplate(name).sources!()]
    .filter(([path]) => !path.endsWith('.test.ts'))
    .map(([path, text]) => [join(folder, path), text] as const)
  for (const [file, text] of files) {
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  const isUntouched = () => isUntouchedCopy({ copiedFrom: name } as Suite, join(folder, `${name}.check.ts`))
  expect(isUntouched()).toBe(true)
  for (const [file, text] of files) {
    appendFileSync(file, 'let calls = 0\n')
    expect(isUntouched(), file).toBe(false)
    writeFileSync(file, text)
  }
})
