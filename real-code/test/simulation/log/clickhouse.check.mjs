import { suite } from 'faultline'
import { keyValueStore, partitionedLog, simulation } from 'faultline/simulation'
import { exactlyOnce } from '../../../../examples/pipelines/exactly-once.ts'

const EVENTS = ['a', 'b', 'c']

const sink = simulation({
  name: 'clickhouse',
  file: 'clickhouse.mjs',
  configs: { one: { tasks: 1 }, two: { tasks: 2 } },
  cluster: ({ tasks }) => ({ task: tasks, clickhouse: 1 }),
  services: ['clickhouse'],
  roles: { kafka: partitionedLog({ events: [EVENTS] }), keeper: keyValueStore() },
  faults: { crash: 1, restart: 1 },
})

const inserted = ({ nodes }) => nodes.clickhouse[0].disk.get('blocks').flatten()

export const clickhouseSuite = suite(sink, exactlyOnce(EVENTS, inserted))
