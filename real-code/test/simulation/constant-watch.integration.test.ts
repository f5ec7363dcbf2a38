/** A property that reads a query of `watch` which never changes cannot fail. */
import { expect, test } from 'vitest'
import { exhaust } from '../../../api/index.js'
import type { AnyView } from '../../../kernel/index.js'
import { always, suite } from '../../../properties/kinds/index.js'
import { redis } from '../../simulation/index.js'
import { scripted } from './redis-scripts.js'

test('each query of watch that never changes gets a warning, on any server', async () => {
  const roles = {
    other: redis({ watch: { unused: 'GET a' } }),
    cache: redis({ watch: { live: 'GET a', dead: 'GET b' } }),
  }
  const dataOf = (view: AnyView) => (view.stateOf('cache') as { data: Map<string, unknown> }).data
  const unset = always<AnyView>('unset', (view) => dataOf(view).get('dead') === null)
  const { warnings = [] } = await exhaust(suite(scripted([[['SET|a|1']]], { roles }) as never, [unset as never]))
  expect(warnings.flatMap(({ code, message }) => (code === 'constant-field' ? message.split(';')[0] : []))).toEqual([
    'watch.dead of cache never changed',
    'watch.unused of other never changed',
  ])
})
