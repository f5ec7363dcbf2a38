import { expectTypeOf } from 'vitest'
import { type PartitionedLog, partitionedLog, type RoleContext } from '../../index.js'

type Log = PartitionedLog<{ names: string; counts: number }>

partitionedLog({ names: [['a', undefined]], counts: [[1]] }) satisfies Log

export async function typedByTopic({ call, choose }: RoleContext<{ kafka: Log }>): Promise<void> {
  const one = await call('kafka', 'poll', { group: 'g', topics: ['names'] })
  expectTypeOf(one.records[0]!.value).toEqualTypeOf<string>()
  const both = await call('kafka', 'poll', { group: 'h', topics: ['names', 'counts'] })
  for (const { topic, value } of both.records) if (topic === 'counts') expectTypeOf(value).toEqualTypeOf<number>()
  // @ts-expect-error: no such topic
  await call('kafka', 'poll', { group: 'g', topics: ['nmaes'] })
  // @ts-expect-error: the value of another topic
  await call('kafka', 'produce', { topic: 'names', value: 1 })
  expectTypeOf(choose('size', [1, 2])).toEqualTypeOf<1 | 2>()
}
