/**
 * Keeps the schema that a program has created, so that a reset need not copy the database and repeat the migrations.
 * A checkpoint restores rows, sequences and idle sessions. It is used only if the result has the fingerprint of the original.
 */
import { type RecordedStep, ServerRefusal } from '../driver.js'
import { SqlError } from './backend.js'
import { Baseline } from './baseline.js'
import { statementsIn } from './conversation.js'
import type { Database } from './database.js'
import { fingerprintSessions, sequenceRestorationOf } from './fingerprint.js'
import type { DatabaseObserver } from './observer.js'
import type { PostgresSession } from './session.js'
import type { StepMemo } from './step-log.js'
import { decodeFrames } from './wire.js'

/** What a checkpoint needs of the driver. */
export interface CheckpointHost {
  readonly database: Database
  readonly observer: DatabaseObserver
  sessions(): readonly PostgresSession[]
  open(connection: string, opening: string): Promise<PostgresSession>
  replay(recorded: RecordedStep): Promise<unknown>
}

interface Checkpoint {
  readonly key: string
  readonly baseline: Baseline
  readonly sessions: readonly { readonly name: string; readonly opening: string; readonly sequenceSql: string }[]
  /** The steps in which these sessions changed their settings. */
  readonly settings: readonly RecordedStep[]
  /** Kept until a restoration has been compared with it. */
  description: string | undefined
}

const memoOf = ({ step }: RecordedStep): StepMemo => step.memo as unknown as StepMemo

/** The requests of these connections that hold only SET and LISTEN, with the steps that continue them. */
function settingStepsOf(steps: readonly RecordedStep[], names: readonly string[]): RecordedStep[] {
  const setting = new Set<string>()
  return steps.filter(({ input }) => {
    if (input.kind === 'close') return false
    if (input.kind === 'action') return setting.has(input.id.replace(/^run /, ''))
    const frames = decodeFrames(Buffer.from(input.bytes, 'latin1'))
    const isSimple = names.includes(input.connection) && frames.every(({ type }) => type === 'Q')
    if (isSimple && statementsIn(frames).every(({ code }) => /^(set|listen)\b/.test(code)))
      setting.add(input.connection)
    else setting.delete(input.connection)
    return setting.has(input.connection)
  })
}

export class MigrationCheckpoints {
  private current: Checkpoint | undefined
  /** The steps up to the state that the present replay is to keep. */
  private planned: readonly RecordedStep[] = []
  private lastCandidate: string | undefined
  /** The states whose sessions could not be restored. */
  private readonly rejected = new Set<string>()

  constructor(private readonly host: CheckpointHost) {}

  /** If so, a full reset must copy the database. */
  get exists(): boolean {
    return this.current !== undefined
  }

  /**
   * Resolves with the number of `steps` that the checkpoint stands for. No session may be left before it.
   * After 0, the server needs a full reset, and may have sessions.
   */
  async restore(steps: readonly RecordedStep[]): Promise<number> {
    const { current, host } = this
    this.planned = []
    const count = current === undefined ? 0 : steps.findIndex(({ key }) => key === current.key) + 1
    if (current === undefined || count === 0 || !(await host.database.mayRestore(current.baseline))) return 0
    try {
      for (const { name, opening } of current.sessions) await host.open(name, opening)
      for (const step of current.settings) await host.replay(step)
      for (const { name, sequenceSql } of current.sessions)
        await host
          .sessions()
          .find((each) => each.name === name)!
          .backend.run(sequenceSql)
      await current.baseline.restore(host.database.monitor)
      if (current.description === undefined || current.description === (await this.describe())) {
        current.description = undefined
        return count
      }
    } catch (error) {
      if (!(error instanceof SqlError)) throw error
    }
    this.rejected.add(current.key)
    return 0
  }

  /**
   * Called at a full reset. Chooses the first state of rest with the final schema of `steps`, if the previous reset had the
   * same one. Otherwise the schema is still changing, and a checkpoint would never be used.
   */
  plan(steps: readonly RecordedStep[]): void {
    this.current = undefined
    this.planned = []
    const final = steps.length === 0 ? undefined : memoOf(steps.at(-1)!).progress.schemaOrigin
    if (!final) return
    const index = steps.findIndex((step) => memoOf(step).isRestorable && memoOf(step).progress.schemaOrigin === final)
    const key = steps[index]?.key
    if (key !== undefined && key === this.lastCandidate && !this.rejected.has(key))
      this.planned = steps.slice(0, index + 1)
    this.lastCandidate = key
  }

  /** Called after each replayed step. */
  async noteStep(step: RecordedStep['step']): Promise<void> {
    const { planned } = this
    if (planned.at(-1)?.step !== step) return
    this.planned = []
    const captured = await this.capture(planned).catch((error: unknown) => {
      if (!(error instanceof SqlError)) throw error
    })
    if (captured && captured.description === (await this.describe())) this.current = captured
    else {
      // A constraint or a trigger has interfered with writing the rows again, so this replay cannot go on either.
      this.rejected.add(planned.at(-1)!.key!)
      throw new ServerRefusal('the rows that a migration left could not be saved', { isTransient: true })
    }
  }

  private async capture(planned: readonly RecordedStep[]): Promise<Checkpoint> {
    const { host } = this
    const { monitor, schema } = host.database
    const description = await this.describe()
    const sessions = await Promise.all(
      host.sessions().map(async ({ name, opening, backend }) => {
        return { name, opening, sequenceSql: await sequenceRestorationOf(backend, schema.sequences) }
      }),
    )
    const names = sessions.map(({ name }) => name)
    const baseline = await Baseline.capture(monitor, schema, 'checkpoint')
    return { key: planned.at(-1)!.key!, baseline, sessions, settings: settingStepsOf(planned, names), description }
  }

  private async describe(): Promise<string> {
    const { observer, database } = this.host
    const sessions = this.host.sessions()
    if (sessions.some(({ isOpen }) => isOpen)) return 'open'
    const dump = await observer.dump()
    return JSON.stringify([dump.rows, dump.sequences, await fingerprintSessions(sessions, database.schema, dump)])
  }
}
