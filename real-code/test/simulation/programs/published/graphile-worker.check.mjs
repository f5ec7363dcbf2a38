import { always, suite } from 'faultline'
import { postgres, simulation } from 'faultline/simulation'

const jobs = simulation({
  name: 'graphile-worker',
  file: new URL('graphile-worker.mjs', import.meta.url),
  cluster: { app: 1 },
  roles: {
    db: postgres({
      setup: [
        {
          command: 'node node_modules/graphile-worker/dist/cli.js --schema-only',
          cwd: new URL('../../../../../', import.meta.url),
        },
        "select graphile_worker.add_job('sync', job_key => 'k')",
      ],
    }),
  },
  workload: [[{ f: 'add' }], [{ f: 'work' }]],
})

export const checks = suite(jobs, [
  always('addJob returns a job', ({ history }) => history.every(({ value }) => value !== 'dropped')),
])
