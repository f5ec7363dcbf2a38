import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import { fileWith } from '../../test/cli/run.js'
import { cachedOnDisk } from './disk-cache.js'

test('a value is reused until a file that it depends on changes', () => {
  const file = fileWith('first', 'dependency.txt')
  // A value is stored only if its files are older than its computation.
  const later = statSync(file).ctimeMs + 1000
  const clock = vi.spyOn(Date, 'now').mockReturnValue(later)
  onTestFinished(() => clock.mockRestore())
  const compute = vi.fn(() => ({ value: readFileSync(file, 'utf8'), dependencies: [file] }))
  expect([cachedOnDisk(file, compute), cachedOnDisk(file, compute)]).toEqual(['first', 'first'])
  expect(compute).toHaveBeenCalledOnce()
  writeFileSync(file, 'second')
  expect(cachedOnDisk(file, compute)).toBe('second')
})
