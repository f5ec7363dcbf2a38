/** MongoDB promises, each mapped to a model question. */
import { type Config, write } from '../../../models/replica-set/index.js'
import type { Question, SystemPromise } from '../promise.js'
import type { MongodbValues, mongodbSettings } from './settings.js'

const read = (member: number) => ({ f: 'read', at: `member${member}` }) as const

/** Returns the question, or the reason why the model cannot decide. */
function buildQuestion(values: MongodbValues, property: string, config: Partial<Config>): Question | string {
  const { w, readConcernLevel: level, readPreference } = values
  if (!values['storage.journal.enabled']) return 'with storage.journal.enabled=false no member of a replica set starts'
  if (w === '0') return 'with w=0 no write is acknowledged'
  if (w !== '1' && w !== 'majority') return `only w=1 and w=majority are modelled, got w=${w}`
  if (level === 'linearizable') return 'the model has no linearizable reads'
  return {
    protocol: 'replica-set',
    property,
    config: {
      writeConcern: w === '1' ? 1 : 'majority',
      readConcern: level === 'majority' || level === 'snapshot' ? 'majority' : 'local',
      secondaryReads: readPreference !== 'primary',
      journaled: values.journal,
      faults: {},
      elections: 1,
      giveUp: 0,
      ...config,
    },
    reached: 'a write is acknowledged',
  }
}

const MEMBERS = 'a replica set of three members that all have data, without arbiters'
const CONCERNS = 'no other write concern is set for the cluster (setDefaultRWConcern), nor by single operations'

export const mongodbPromises: readonly SystemPromise<typeof mongodbSettings>[] = [
  {
    name: 'no-loss',
    text: 'no acknowledged write is lost when a member loses power or another one becomes the primary',
    assumes: [MEMBERS, CONCERNS],
    settings: ['w', 'journal', 'storage.journal.enabled'],
    question: (values) =>
      buildQuestion(values, 'no acknowledged write is lost', {
        clients: [[write(1, 'member1')]],
        faults: { crash: 1, restart: 1 },
      }),
  },
  {
    name: 'reads-own-writes',
    text: 'a client reads what it has written, while the primary stays',
    assumes: [MEMBERS, CONCERNS],
    settings: ['w', 'readConcernLevel', 'readPreference'],
    question: (values) =>
      buildQuestion(values, 'read-your-writes', { clients: [[write(1, 'member1'), read(1), read(2)]], elections: 0 }),
  },
  {
    name: 'reads-survive',
    text: 'what a client has read is not rolled back',
    assumes: [MEMBERS, CONCERNS],
    settings: ['w', 'readConcernLevel', 'readPreference'],
    question: (values) =>
      buildQuestion(values, 'what was read is not rolled back', { clients: [[write(1, 'member1')], [read(1)]] }),
  },
]
