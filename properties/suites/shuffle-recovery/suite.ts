/** Checks whether shuffle output survives the loss of an executor, and whether recomputation preserves the result. */
import type { ViewOf } from '../../../kernel/index.js'
import * as model from '../../../models/shuffle-recovery/index.js'
import { shuffleRecovery } from '../../../models/shuffle-recovery/index.js'
import { filesSurvive, inputOf } from '../../../models/shuffle-recovery/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import type { Past } from '../../kinds/past.js'
import { always, finallyHolds, sometimes } from '../../kinds/property.js'

type View = ViewOf<typeof shuffleRecovery>
type Config = View['config']

const driverOf = ({ nodes }: View) => nodes.driver[0]!
const input = ({ ids }: View): string =>
  ids.mapper
    .flatMap((_, i) => [...inputOf(i)])
    .sort()
    .join(', ')
const output = (view: View): string => driverOf(view).results.valueSeq().flatten().sort().join(', ')
const recomputes = (config: Config): boolean => !config.checkpoint && !filesSurvive(config)

const explainRerun = ({ ids, nodes }: View, past: Past<View>): string[] =>
  ids.mapper.flatMap((id, i) => {
    const computed = (times: number): string =>
      past.at(past.since((then) => then.nodes.mapper[i]!.timesComputed >= times))
    const crashed = past.since((then) => !then.isUp(id))
    return [
      ...(crashed > 0
        ? [
            `${id} finished its map task ${computed(1)}, and its shuffle files were lost with the crash ${past.at(crashed)}.`,
          ]
        : []),
      ...(nodes.mapper[i]!.timesComputed > 1 ? [`${id} computed the task again from its input ${computed(2)}.`] : []),
    ]
  })

const exactOutput = always<View>(
  'a successful job has every row once',
  (view) => driverOf(view).job !== 'succeeded' || output(view) === input(view),
  {
    title: 'a successful job outputs every row exactly once',
    remedies: [{ checkpoint: true }],
    refuted: (config) =>
      recomputes(config) && config.partitioning === 'random-key'
        ? 'a recomputed map task draws different random keys, while a finished reducer keeps its rows from the first run'
        : undefined,
    explain: (view, past) => [
      ...explainRerun(view, past),
      `The reducers read different runs of it. The job reports success with ${output(view)} instead of ${input(view)}.`,
    ],
  },
)

const noRecomputation = always<View>(
  'a finished stage is not computed again',
  ({ nodes }) => nodes.mapper.every(({ timesComputed }) => timesComputed <= 1),
  {
    // This fails under any partitioning, and would mask the violations that the other configurations demonstrate.
    only: ({ partitioning, checkpoint }) => partitioning === 'hash' || checkpoint,
    remedies: [{ shuffleService: true }, { checkpoint: true }],
    limitation: 'shuffle files are on the local disk, and are lost with their machine',
    refuted: (config) => {
      if (!recomputes(config)) return undefined
      return config.shuffleService
        ? 'the shuffle service serves files from the local disk, so they outlive the executor but not its machine'
        : 'a stage boundary is not a checkpoint: shuffle files are local to their executor and are lost with it'
    },
    explain: explainRerun,
  },
)

const succeeds = finallyHolds<View>('the job succeeds', (view) => driverOf(view).job === 'succeeded', {
  remedies: [{ checkpoint: true }],
  refuted: (config) =>
    recomputes(config) && config.partitioning === 'round-robin'
      ? 'a second run could distribute the rows differently and a finished result cannot be taken back, so Spark aborts the job'
      : undefined,
  explain: (view, past) => [
    ...explainRerun(view, past),
    `One result task finished ${past.at(past.since((then) => driverOf(then).results.size > 0))}, the other could not fetch its rows, and the job is ${driverOf(view).job}.`,
  ],
})

export const shuffleRecoverySuite = catalogueSuite(
  shuffleRecovery,
  [
    exactOutput,
    noRecomputation,
    succeeds,
    sometimes('an executor is lost after its map task', (view) =>
      view.ids.mapper.some((id, i) => !view.isUp(id) && view.nodes.mapper[i]!.timesComputed > 0),
    ),
    sometimes(
      'the job succeeds after a failed fetch',
      (view) => driverOf(view).job === 'succeeded' && driverOf(view).attempt > 1,
      { only: (config) => !filesSurvive(config) },
    ),
  ],
  {
    summary:
      'lost shuffle files: stages that run again, wrong results from random keys, and what `checkpoint()` and the shuffle service save',
    exhaustive: {
      'executor-lost': {},
      'shuffle-service': {},
      'machine-lost': {},
      'round-robin': {},
      'round-robin-checkpoint': {},
      'random-key': {},
      checkpoint: {},
    },
    variants: [
      {
        variant: model.keepsFinishedResults,
        caughtBy: exactOutput.name,
        about: 'after a round-robin stage is recomputed, only the unfinished result tasks run again (SPARK-23243)',
        fix: 'abort the job if a result task has finished, or call checkpoint() before repartition()',
        config: 'round-robin',
        exhaustive: { 'round-robin': {} },
      },
      {
        variant: model.acceptsLateResult,
        caughtBy: exactOutput.name,
        about: 'a result of the first attempt is accepted after the round-robin stage was resubmitted',
        fix: 'ignore results of earlier attempts once an indeterminate stage is rolled back',
        config: 'round-robin',
        exhaustive: { 'round-robin': {} },
      },
    ],
  },
)
