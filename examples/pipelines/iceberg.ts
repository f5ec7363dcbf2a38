/**
 * The Iceberg sink of Kafka Connect. A worker announces each data file on a control topic, in one transaction with its
 * source offset. A coordinator adds the files to the table, with the control offset up to which it has done so.
 *
 * Two bugs: a new coordinator without a committed offset starts at `latest`, and skips files. And a zombie whose table
 * commit conflicts tries again without comparing the offsets anew, and adds a file twice.
 *
 * Source: "High-level design" in databricks/iceberg-kafka-connect, under "Control topic" and "Zombie fencing".
 * Left out: commit rounds after the first, timeouts and several tables. The owner of the control partition stands for
 * the elected coordinator, and the event that begins a commit has a topic of its own.
 */
import type { KeyValueStore, PartitionedLog, RoleContext } from 'faultline/simulation'

export type Topics = { source: string; begin: null; control: string }
export type IcebergTable = { offset: number; files: string[] }

type Context = RoleContext<
  { kafka: PartitionedLog<Topics>; catalog: KeyValueStore<IcebergTable> },
  { reset: 'earliest' | 'latest'; revalidates: boolean }
>

export function worker({ call }: Context): void {
  async function run() {
    for (let hasBegun = false; !hasBegun;) {
      const { records } = await call('kafka', 'poll', { group: 'rounds', topics: ['begin'], reset: 'earliest', max: 1 })
      hasBegun = records.length > 0
    }
    for (;;) {
      const { records } = await call('kafka', 'poll', {
        group: 'workers',
        topics: ['source'],
        reset: 'earliest',
        max: 1,
      })
      for (const { topic, partition, offset, value } of records) {
        const offsets = [{ topic, partition, offset: offset + 1 }]
        const produce = [{ topic: 'control' as const, value }]
        // A refused transaction leaves the position where it is, so without the seek this file would be lost.
        if (!(await call('kafka', 'commit', { group: 'workers', offsets, produce })))
          await call('kafka', 'seek', { group: 'workers', topic, partition, offset })
      }
    }
  }
  void run()
}

export function coordinator({ call, config }: Context): void {
  const group = 'coordinators'

  async function commitFiles(events: { offset: number; value: string }[], offset: number) {
    let files: string[] | undefined
    for (;;) {
      const table = await call('catalog', 'get', 'table')
      if (files === undefined || config.revalidates)
        files = events.filter((event) => event.offset >= (table?.offset ?? 0)).map(({ value }) => value)
      if (files.length === 0) return
      const snapshot = { offset, files: [...(table?.files ?? []), ...files] }
      if (await call('catalog', 'compareAndSet', 'table', table, snapshot)) return
    }
  }

  async function run() {
    for (;;) {
      const { assigned, records } = await call('kafka', 'poll', { group, topics: ['control'], reset: config.reset })
      if (records.length > 0) {
        const offset = records.at(-1)!.offset + 1
        await commitFiles(records, offset)
        await call('kafka', 'commit', { group, offsets: [{ topic: 'control', partition: 0, offset }] })
      } else if (assigned.length > 0) await call('kafka', 'produce', { topic: 'begin', value: null })
    }
  }
  void run()
}
