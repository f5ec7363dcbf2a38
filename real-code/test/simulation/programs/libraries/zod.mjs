// A sign-up form whose schema asks the database whether a name is free. The faulty one only looks, and claims nothing.
import * as z from 'zod'

export const db = ({ disk }) => ({
  isFree: (name) => !(name in disk),
  claim(name) {
    if (name in disk) return false
    disk[name] = 0
    return true
  },
  insert({ name }) {
    disk[name] = (disk[name] ?? 0) + 1
  },
})

export function app({ call, config }) {
  const name = z.string().trim().toLowerCase()
  const user = z.object({ name: name.refine((value) => call('db', config.fixed ? 'claim' : 'isFree', value)) })
  return {
    async signUp(input) {
      const { success, data } = await user.safeParseAsync({ name: input })
      if (success) await call('db', 'insert', data)
      return success
    },
  }
}
