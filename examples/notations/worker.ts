/** The worker of `roles.check.ts`, written as async code. */
import type { KeyValueStore, RoleContext } from 'faultline/simulation'

export const worker = ({ call }: RoleContext<{ store: KeyValueStore<number> }>) => {
  async function add(): Promise<void> {
    const count = await call('store', 'get', 'count')
    if (!(await call('store', 'compareAndSet', 'count', count, (count ?? 0) + 1))) await add()
  }
  void add()
}
