/**
 * The playground's compiler accepts the TypeScript of our own models, so its comparison of syntax trees raises no false alarm.
 * @module-tag long
 */
import { beforeAll, expect, test } from 'vitest'
import { filesBelow } from '../tidy/source.js'
import { builtSite } from './serve.js'

beforeAll(async () => void (await builtSite()), 900_000)

test('every file of the shipped models compiles', async () => {
  // Its packages exist only once the site is built.
  const { stripTypes } = await import('../../site/playground/worker/strip-types.js')
  const sources = filesBelow(new URL('../../', import.meta.url), /\.ts$/, 'models/')
  expect(sources.length).toBeGreaterThan(200)
  for (const { path, text } of sources) expect(() => stripTypes(text), path).not.toThrow()
})
