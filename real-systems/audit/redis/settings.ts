/** The settings of Redis and Sentinel on which their promises depend. */
import { enumSetting, type SettingType, type ValuesOf, wholeNumber, withSources } from '../setting.js'

const MANUAL = 'https://redis.io/docs/latest/operate/oss_and_stack/management'
const yesOrNo = enumSetting(['yes', 'no'])
const count = wholeNumber(0, 2 ** 31 - 1)

const savePoints: SettingType<string> = {
  expected: '"" or pairs of seconds and changes, such as 3600 1',
  read: (text) => {
    const points = text.replace(/^(["'])(.*)\1$/, '$2').replace(/\s+/g, ' ')
    return /^([1-9]\d* \d+( [1-9]\d* \d+)*)?$/.test(points) ? points : undefined
  },
}

export const redisSettings = withSources(`${MANUAL}/persistence/`, {
  appendonly: {
    about: 'whether every write goes to an append-only file (AOF)',
    kind: yesOrNo,
    defaults: [['3.0', 'no']],
    proposed: ['yes'],
  },
  appendfsync: {
    about: 'when the AOF is synced to disk: before the reply, once a second, or when the operating system chooses',
    kind: enumSetting(['always', 'everysec', 'no']),
    defaults: [['3.0', 'everysec']],
    proposed: ['always'],
  },
  'no-appendfsync-on-rewrite': {
    about: 'whether the AOF goes unsynced while a snapshot or rewrite runs, whatever appendfsync says',
    kind: yesOrNo,
    defaults: [['3.0', 'no']],
    proposed: ['no'],
    source: `${MANUAL}/config-file/`,
  },
  save: {
    about: 'after how many seconds and changes a snapshot (RDB) is taken; before 6.2, a file without it means never',
    kind: savePoints,
    defaults: [
      ['3.0', ''],
      ['6.2', '3600 1 300 100 60 10000'],
    ],
  },
  'min-replicas-to-write': {
    about: 'a master with fewer replicas in contact refuses writes (before 5.0: min-slaves-to-write)',
    kind: count,
    defaults: [['3.0', 0]],
    aliases: ['min-slaves-to-write'],
    proposed: [1],
    source: `${MANUAL}/replication/`,
  },
  'min-replicas-max-lag': {
    about: 'for how many seconds a silent replica still counts; 0 turns the check off (before 5.0: min-slaves-max-lag)',
    kind: count,
    defaults: [['3.0', 10]],
    aliases: ['min-slaves-max-lag'],
    proposed: [10],
    source: `${MANUAL}/replication/`,
  },
  quorum: {
    about: 'how many sentinels must find the master down: the last argument of sentinel monitor',
    kind: wholeNumber(1),
    defaults: [['3.0', 2]],
    proposed: [2],
    source: `${MANUAL}/sentinel/`,
  },
  sentinels: {
    about: 'how many sentinels there are: from the known-sentinel lines of a running one, or with --assume',
    kind: wholeNumber(1),
    defaults: [['3.0', 3]],
    proposed: [3],
    source: `${MANUAL}/sentinel/`,
  },
})

export type RedisValues = ValuesOf<typeof redisSettings>
