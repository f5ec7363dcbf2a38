/** MongoDB with a replica set: what its settings promise. */
import { type Config, write } from '../../models/replica-set/configs.js'
import { oneWordOf, type Settings, type SettingType, trueOrFalse, type ValuesOf } from '../setting.js'
import { type Question, system } from '../system.js'
import { readMongodbSettings } from './files.js'

const MANUAL = 'https://www.mongodb.com/docs/manual'

const writeConcern: SettingType<string> = {
  expected: 'majority, or a number of members',
  read: (text) => (/^(majority|\d+)$/.test(text) ? text : undefined),
}

const settings = {
  w: {
    about: 'how many members have a write before it is acknowledged',
    kind: writeConcern,
    defaults: [
      ['4.4', '1'],
      ['5.0', 'majority'],
    ],
    proposed: ['majority'],
    source: `${MANUAL}/reference/mongodb-defaults/`,
  },
  journal: {
    about:
      'whether members have a write in their journal before it is acknowledged; those that wait for a majority do, if nobody says otherwise',
    kind: trueOrFalse,
    defaults: [['4.4', true]],
    aliases: ['j'],
    proposed: [true],
    source: `${MANUAL}/reference/write-concern/`,
  },
  readConcernLevel: {
    about: 'whether a read shows what its member has (local), or what a majority has',
    kind: oneWordOf(['local', 'available', 'majority', 'linearizable', 'snapshot']),
    defaults: [['4.4', 'local']],
    proposed: ['majority'],
    source: `${MANUAL}/reference/mongodb-defaults/`,
  },
  readPreference: {
    about: 'which members answer reads',
    kind: oneWordOf(['primary', 'primaryPreferred', 'secondary', 'secondaryPreferred', 'nearest']),
    defaults: [['4.4', 'primary']],
    proposed: ['primary'],
    source: `${MANUAL}/core/read-preference/`,
  },
  'storage.journal.enabled': {
    about: 'whether a member has a journal at all',
    kind: trueOrFalse,
    defaults: [['4.4', true]],
    proposed: [true],
    source: `${MANUAL}/tutorial/manage-journaling/`,
  },
} satisfies Settings

type Values = ValuesOf<typeof settings>

const read = (member: number) => ({ f: 'read', at: `member${member}` }) as const

/** A question to the model, or why it has no answer. */
function asked(values: Values, property: string, config: Partial<Config>): Question | string {
  const { w, readConcernLevel: level, readPreference } = values
  if (!values['storage.journal.enabled']) return 'with storage.journal.enabled=false no member of a replica set starts'
  if (w === '0') return 'with w=0 no write is acknowledged'
  if (w !== '1' && w !== 'majority') return `the model knows w=1 and w=majority, got w=${w}`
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

export const mongodb = system({
  name: 'mongodb',
  title: 'MongoDB',
  versions: { oldest: '4.4', newest: '8.0' },
  settings,
  files: 'mongod.conf, and files with the connection string of a client',
  typical:
    /^(storage\.(dbPath|wiredTiger)|systemLog\.|net\.(port|bindIp)|replication\.replSetName|replicaSet$|retryWrites$)/,
  read: readMongodbSettings,
  assumes: [
    'a replica set of three members that all have data, without arbiters',
    'no other write concern is set for the cluster (setDefaultRWConcern), nor by single operations',
  ],
  promises: [
    {
      name: 'no-loss',
      text: 'no acknowledged write is lost when a member loses power or another one becomes the primary',
      settings: ['w', 'journal', 'storage.journal.enabled'],
      question: (values) =>
        asked(values, 'no acknowledged write is lost', {
          clients: [[write(1, 'member1')]],
          faults: { crash: 1, restart: 1 },
        }),
    },
    {
      name: 'reads-own-writes',
      text: 'a client reads what it has written, while the primary stays',
      settings: ['w', 'readConcernLevel', 'readPreference'],
      question: (values) =>
        asked(values, 'read-your-writes', { clients: [[write(1, 'member1'), read(1), read(2)]], elections: 0 }),
    },
    {
      name: 'reads-survive',
      text: 'what a client has read is not rolled back',
      settings: ['w', 'readConcernLevel', 'readPreference'],
      question: (values) =>
        asked(values, 'what was read is not rolled back', { clients: [[write(1, 'member1')], [read(1)]] }),
    },
  ],
})
