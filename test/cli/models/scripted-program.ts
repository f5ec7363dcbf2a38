/** A teller who repeats a call that has failed. `scripted.ts` checks it. */
import type { KeyValueStore, RoleContext } from 'faultline/simulation'

export const teller = ({ call }: RoleContext<{ store: KeyValueStore<number> }>) => ({
  async deposit(): Promise<void> {
    const add = () => call('store', 'increment', 'balance')
    await add().catch(add)
  },
})
