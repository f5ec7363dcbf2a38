/** A test file that is in no area, or an area that no job runs, would look green. */
import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { AREAS } from './areas.js'
import { TestSelection } from './selection.js'

const at = (path: string) => new URL(`../../${path}`, import.meta.url)
const names = Object.keys(AREAS)
const folders = Object.values(AREAS).flat()

test('every folder exists, and a file in any folder is in exactly one area', () => {
  expect(folders.filter((folder) => !existsSync(at(folder)))).toEqual([])
  for (const folder of [...folders.filter((each) => each !== '.'), 'test', 'cli', 'new-folder'])
    for (const file of [`${folder}/a.test.ts`, `${folder}/below/a.integration.test.ts`]) {
      const areas = names.filter((area) => new TestSelection({ mode: 'full', area }, {}).loads(file))
      expect(areas, file).toHaveLength(1)
    }
})

test('.ci/run accepts every area, and the workflows run each', () => {
  const jobsOf = (name: string) => parse(readFileSync(at(`.github/workflows/${name}.yml`), 'utf8')).jobs
  expect(readFileSync(at('.ci/run'), 'utf8')).toContain(`areas=(static ${names.join(' ')})`)
  expect(jobsOf('ci').areas.strategy.matrix.area).toEqual(['static', ...names])
  expect(jobsOf('thorough').areas.strategy.matrix.area).toEqual(['static', ...names])
})
