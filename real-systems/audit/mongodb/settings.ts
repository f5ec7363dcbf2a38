/** MongoDB settings that affect a promise. */
import { enumSetting, type SettingType, trueOrFalse, type ValuesOf, withSources } from '../setting.js'

const MANUAL = 'https://www.mongodb.com/docs/manual'

const writeConcern: SettingType<string> = {
  expected: 'majority, or a number of members',
  read: (text) => (/^(majority|\d+)$/.test(text) ? text : undefined),
}

export const mongodbSettings = withSources(`${MANUAL}/reference/mongodb-defaults/`, {
  w: {
    about: 'how many members have a write before it is acknowledged',
    kind: writeConcern,
    defaults: [
      ['4.4', '1'],
      ['5.0', 'majority'],
    ],
    proposed: ['majority'],
  },
  journal: {
    about: 'whether members have a write in their journal before it is acknowledged; the default for w=majority',
    kind: trueOrFalse,
    defaults: [['4.4', true]],
    aliases: ['j'],
    proposed: [true],
    source: `${MANUAL}/reference/write-concern/`,
  },
  readConcernLevel: {
    about: 'whether a read returns the latest data of the member (local) or majority-committed data',
    kind: enumSetting(['local', 'available', 'majority', 'linearizable', 'snapshot']),
    defaults: [['4.4', 'local']],
    proposed: ['majority'],
  },
  readPreference: {
    about: 'which members answer reads',
    kind: enumSetting(['primary', 'primaryPreferred', 'secondary', 'secondaryPreferred', 'nearest']),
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
})

export type MongodbValues = ValuesOf<typeof mongodbSettings>
