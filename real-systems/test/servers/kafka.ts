/** A real Kafka cluster in KRaft mode. Its jars are installed on demand, unless KAFKA_LIBS names a folder with them. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join, resolve } from 'node:path'
import { commandLine } from '../../../traces/command.js'
import { allocatePort, findProgram, LOOPBACK, ManagedServer, runProgram, type ServerGroup } from './process.js'

const CLUSTER_ID = 'ZmF1bHRsaW5lLXRlc3RzIQ'
/** Main classes of Kafka's shell scripts, which the Maven artifacts lack. */
const TOOLS = {
  storage: 'kafka.tools.StorageTool',
  configs: 'kafka.admin.ConfigCommand',
  topics: 'org.apache.kafka.tools.TopicCommand',
  features: 'org.apache.kafka.tools.FeatureCommand',
  'reassign-partitions': 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand',
  'console-producer': 'org.apache.kafka.tools.ConsoleProducer',
  'console-consumer': 'org.apache.kafka.tools.consumer.ConsoleConsumer',
  'get-offsets': 'org.apache.kafka.tools.GetOffsetShell',
}

const INSTALLER = join(import.meta.dirname, '../../../tools/kafka.sh')
let libs = process.env.KAFKA_LIBS

/** `mainClass` may also be the path of a source file. */
export function javaCommand(mainClass: string): [string, ...string[]] {
  libs ??= execFileSync(INSTALLER, { encoding: 'utf8' }).trim()
  return [
    findProgram('java'),
    '-Xmx320m',
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-cp',
    resolve(libs, '*'),
    mainClass,
  ]
}

export class KafkaServer extends ManagedServer {
  readonly configFile: string = join(this.folder, 'server.properties')
  readonly dataFolder: string = join(this.folder, 'data')

  /** Brokers have ids from 1. The last one is also the only controller, so it must stay up. */
  static async launchCluster(group: ServerGroup, size: number, config = ''): Promise<KafkaServer[]> {
    const controller = `${LOOPBACK}:${await allocatePort()}`
    const brokers: KafkaServer[] = []
    for (let id = 1; id <= size; id++) {
      const broker = group.add(new KafkaServer(await allocatePort()))
      const lines = [
        `node.id=${id}`,
        `process.roles=broker${id === size ? ',controller' : ''}`,
        `listeners=PLAINTEXT://${LOOPBACK}:${broker.port}${id === size ? `,CONTROLLER://${controller}` : ''}`,
        'controller.listener.names=CONTROLLER',
        `controller.quorum.voters=${size}@${controller}`,
        `log.dirs=${broker.dataFolder}`,
        'log.cleaner.dedupe.buffer.size=2097152',
        'offsets.topic.num.partitions=1',
        'initial.broker.registration.timeout.ms=240000',
      ]
      writeFileSync(broker.configFile, `${lines.join('\n')}\n${config}`)
      await broker.execute(`kafka-storage.sh format -t ${CLUSTER_ID} -c server.properties`)
      brokers.push(broker)
    }
    await Promise.all(brokers.map((broker) => broker.start()))
    return brokers
  }

  /** Runs a shell script in the broker's folder, with Kafka's tools and `$BOOTSTRAP` defined. */
  execute(script: string): Promise<string> {
    const tools = Object.entries(TOOLS).map(
      ([name, mainClass]) => `kafka-${name}.sh() { ${commandLine(javaCommand(mainClass))} "$@"; }`,
    )
    const input = [...tools, `BOOTSTRAP=${LOOPBACK}:${this.port}`, script].join('\n')
    return runProgram(findProgram('bash'), ['--norc', '-e'], { cwd: this.folder, input })
  }

  protected commandLine(): [string, ...string[]] {
    return [...javaCommand('kafka.Kafka'), this.configFile]
  }

  protected async ping(): Promise<void> {
    const socket = connect(this.port, LOOPBACK)
    await once(socket, 'connect').finally(() => socket.destroy())
  }
}
