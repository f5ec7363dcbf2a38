import { run } from 'graphile-worker'

export const app = () => ({
  run: () =>
    new Promise((resolve, reject) => {
      const taskList = { mail: async ({ n }) => resolve(n) }
      run({ connectionString: 'postgres://ann:secret@db/shop', taskList })
        .then((runner) => runner.addJob('mail', { n: 1 }))
        .catch(reject)
    }),
})
