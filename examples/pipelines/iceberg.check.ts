/**
 * Checks a worker and two coordinators of a new connector, one of which may be evicted.
 *
 *     npx faultline check iceberg.check.ts --config buggy
 *     npx faultline check iceberg.check.ts --config buggy --property 'no duplicates'
 *     npx faultline exhaust iceberg.check.ts --config fixed
 */
import { suite, type ViewOf } from 'faultline'
import { keyValueStore, type ProgramPath, partitionedLog, simulation } from 'faultline/simulation'
import { exactlyOnce } from './exactly-once.js'
import type { IcebergTable, Topics } from './iceberg.js'

const file: ProgramPath<typeof import('./iceberg.js')> = 'iceberg.ts'
const FILES = ['a', 'b']

const sink = simulation({
  name: 'iceberg',
  file,
  configs: { buggy: { reset: 'latest', revalidates: false }, fixed: { reset: 'earliest', revalidates: true } },
  cluster: { worker: 1, coordinator: 2 },
  roles: {
    kafka: partitionedLog<Topics>({ source: [FILES], begin: [[]], control: [[]] }, { newGroups: true }),
    catalog: keyValueStore<IcebergTable>(),
  },
})

const committed = ({ nodes }: ViewOf<typeof sink>) => nodes.catalog[0]!.disk.get('table')?.get('files') ?? []

export const icebergSuite = suite(sink, exactlyOnce(FILES, committed))
