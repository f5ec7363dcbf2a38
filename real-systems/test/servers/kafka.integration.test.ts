/** The audit's advice, applied to a real Kafka 4.2. Opt in with FAULTLINE_SERVERS=kafka. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  createTestServers,
  expectPromiseKept,
  followAdvice,
  isServerEnabled,
  readAdvice,
  waitForOutput,
} from './advice.js'
import { KafkaServer } from './kafka.js'

const tool = (name: string, args: string): string => `kafka-${name}.sh --bootstrap-server "$BOOTSTRAP" ${args}`
const produce = (value: string, options = ''): string =>
  `echo ${value} | ${tool('console-producer', `--topic orders --sync ${options}`)}`
const DESCRIBE = tool('topics', '--describe --topic orders')

async function loseLog(broker: KafkaServer): Promise<void> {
  await broker.crash()
  rmSync(join(broker.dataFolder, 'orders-0'), { recursive: true })
  await broker.start()
}

test.runIf(isServerEnabled('kafka'))(
  "no-loss: after the steps, an existing topic survives the loss of its leader's log",
  { timeout: 1_800_000 },
  async () => {
    const [leader, follower, controller] = (await KafkaServer.launchCluster(createTestServers(), 3)) as [
      KafkaServer,
      KafkaServer,
      KafkaServer,
    ]
    await controller.execute(tool('topics', '--create --topic orders --replica-assignment 1'))
    await controller.execute(produce('lost'))
    await loseLog(leader)
    await controller.execute(produce('stored'))
    expect(await controller.execute(tool('get-offsets', '--topic orders'))).toBe('orders:0:1')

    // A cluster that was upgraded from 3.x has no eligible leader replicas.
    const feature = 'eligible.leader.replicas.version'
    await controller.execute(tool('features', `downgrade --feature ${feature}=0`))
    const args = ['kafka@4.2', controller.configFile]
    const [plan, reassign, ...rest] = await readAdvice([...args, '--assume', `${feature}=0`], 'no-loss')
    writeFileSync(join(controller.folder, 'replicas.json'), plan!.lines.join('\n').replace('<topic>', 'orders'))
    await controller.execute(reassign!.lines[0]!)
    await waitForOutput(controller, reassign!.lines[1]!, 'is completed')
    await followAdvice(rest, controller)
    await expectPromiseKept(args, 'no-loss')
    expect(await controller.execute(DESCRIBE)).toMatch(/ReplicationFactor: 3.*min\.insync\.replicas=2/)
    expect(await controller.execute(tool('features', 'describe'))).toMatch(/eligible.*FinalizedVersionLevel: 1/)

    await controller.execute(produce('kept'))
    await loseLog(leader)
    expect(
      await controller.execute(tool('console-consumer', '--topic orders --partition 0 --offset 0 --max-messages 2')),
    ).toMatch(/(^|\n)stored\nkept$/)

    await leader.stop()
    await follower.stop()
    await waitForOutput(controller, DESCRIBE, 'Isr: 3\t')
    await expect(controller.execute(produce('refused', '--message-send-max-retries 1'))).rejects.toThrow(
      'NotEnoughReplicas',
    )
  },
)
