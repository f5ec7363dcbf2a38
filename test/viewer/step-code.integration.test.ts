/** The Source tab marks the lines and conditions of the selected step. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, model, quickly } from '../cli/run.js'
import { opened } from './browser.js'

test('the branch that swallows a message is marked, with its condition, and the other branch is not', async () => {
  const cwd = folder()
  await quickly(['check', model('transfers.ts'), '--bail', '--no-database', '--html', 'page.html'], { cwd })
  const { page, complaints } = await opened(join(cwd, 'page.html'))
  await page.getByRole('tab', { name: 'Source' }).click()
  const showStep = async (step: number, text: string): Promise<string> => {
    await page.getByRole('slider', { name: 'Step' }).fill(String(step))
    await page.locator('.code .condition', { hasText: text }).waitFor()
    return (await page.locator('.code .line.ran').allTextContents()).join('\n')
  }
  expect(await showStep(4, 'is true: 1 <= 2')).not.toContain('state.balance + amount')
  expect(await showStep(3, 'is false: 2 <= 0')).toContain('state.balance + amount')
  expect(complaints).toEqual([])
})
