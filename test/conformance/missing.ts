/** Stands in for conformance tests whose input is missing. */
import { join } from 'node:path'
import { test } from 'vitest'
import { data, isDataAbsent, NO_DATA_NOTICE } from './data.js'

export function reportMissing(folder = ''): void {
  if (isDataAbsent) test.skip(NO_DATA_NOTICE)
  else
    test('the conformance data is complete', () => {
      throw new Error(`expected conformance data at ${join(data, folder)}, got none; check FAULTLINE_CONFORMANCE_DATA`)
    })
}
