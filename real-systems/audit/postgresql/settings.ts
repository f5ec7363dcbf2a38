/** The settings of PostgreSQL on which its promises depend. */
import { enumSetting, isVersionAtLeast, type SettingType, type ValuesOf, wholeNumber, withSources } from '../setting.js'
import { parseStandbys, standbyNames } from './standbys.js'

const MANUAL = 'https://www.postgresql.org/docs/current'
const WAL = `${MANUAL}/runtime-config-wal.html`
const REPLICATION = `${MANUAL}/runtime-config-replication.html`
const BOOLEANS = {
  on: 'on',
  true: 'on',
  yes: 'on',
  '1': 'on',
  off: 'off',
  false: 'off',
  no: 'off',
  '0': 'off',
} as const

/** The server takes any unambiguous prefix. */
const onOrOff: SettingType<'on' | 'off'> = {
  expected: 'on or off',
  read: (text) => {
    const suggestion = Object.entries(BOOLEANS).filter(([word]) => word.startsWith(text.toLowerCase()))
    return suggestion.length === 1 ? suggestion[0]![1] : undefined
  },
}
const onByDefault = { kind: onOrOff, defaults: [['9.1', 'on']], proposed: ['on'] } as const
const sourceOf = (name: string): string => `${WAL}#GUC-${name.toUpperCase().replaceAll('_', '-')}`

export const postgresqlSettings = withSources(sourceOf, {
  synchronous_commit: {
    about:
      'what a commit waits for: nothing, the disk of the primary, or standbys that have written, flushed or applied it',
    kind: enumSetting(['off', 'local', 'remote_write', 'on', 'remote_apply'], BOOLEANS),
    defaults: [['9.1', 'on']],
    proposed: ['on', 'remote_apply'],
  },
  synchronous_standby_names: {
    about: 'which standbys a commit waits for',
    kind: standbyNames,
    defaults: [['9.1', '']],
    proposed: ['*'],
    source: `${REPLICATION}#GUC-SYNCHRONOUS-STANDBY-NAMES`,
  },
  fsync: { ...onByDefault, about: 'whether the primary syncs its writes to disk' },
  'standby.fsync': { ...onByDefault, about: "fsync in a standby's files", source: `${WAL}#GUC-FSYNC` },
  full_page_writes: {
    ...onByDefault,
    about: 'whether the WAL can repair a page that was half written when power failed',
  },
  wal_level: {
    about: 'how much is written to the WAL; minimal is too little for a standby',
    kind: enumSetting(['minimal', 'replica', 'logical'], { archive: 'replica', hot_standby: 'replica' }),
    defaults: [
      ['9.1', 'minimal'],
      ['10', 'replica'],
    ],
  },
  max_wal_senders: {
    about: 'how many standbys can stream the WAL',
    kind: wholeNumber(0, 262_143),
    defaults: [
      ['9.1', 0],
      ['10', 10],
    ],
    source: `${REPLICATION}#GUC-MAX-WAL-SENDERS`,
  },
  hot_standby: {
    about: 'whether standbys answer queries',
    kind: onOrOff,
    defaults: [
      ['9.1', 'off'],
      ['10', 'on'],
    ],
    source: `${REPLICATION}#GUC-HOT-STANDBY`,
  },
  target_session_attrs: {
    about: 'which servers a reading client connects to (in its connection URI); read-write: only the primary',
    kind: enumSetting(['any', 'read-write', 'read-only', 'primary', 'standby', 'prefer-standby']),
    defaults: [['10', 'any']],
    since: '10',
    isRefusedEarlier: true,
    proposed: ['read-write'],
    source: `${MANUAL}/libpq-connect.html#LIBPQ-CONNECT-TARGET-SESSION-ATTRS`,
  },
  standbys: {
    about:
      'how many standbys there are, if more than synchronous_standby_names lists (from a deployment, or with --assume)',
    kind: wholeNumber(1),
    defaults: [['9.1', 1]],
    source: `${MANUAL}/warm-standby.html`,
  },
  'failover.candidates': {
    about:
      'whether the cluster manager compares all standbys before it promotes one, or only those it can reach (not a setting of PostgreSQL)',
    kind: enumSetting(['all', 'reachable']),
    defaults: [['9.1', 'all']],
    proposed: ['all'],
    source: `${MANUAL}/warm-standby-failover.html`,
  },
})

export type PostgresqlValues = ValuesOf<typeof postgresqlSettings>

export const wantsStandby = ({ target_session_attrs: wanted }: PostgresqlValues): boolean =>
  wanted === 'standby' || wanted === 'read-only'

export function postgresqlConflict(values: PostgresqlValues, _isSet: unknown, version: string): string | undefined {
  const { wal_level, max_wal_senders, synchronous_standby_names: list, hot_standby, target_session_attrs } = values
  if (wal_level === 'minimal' && max_wal_senders > 0)
    return `expected max_wal_senders=0 with wal_level=minimal, got ${max_wal_senders}: the server would not start`
  if (wantsStandby(values) && (hot_standby === 'off' || max_wal_senders === 0))
    return `expected a standby that answers queries for target_session_attrs=${target_session_attrs}, got ${hot_standby === 'off' ? 'hot_standby=off' : 'max_wal_senders=0'}`
  if (!isVersionAtLeast(version, '10') && /^(FIRST|ANY)\s+\d/i.test(list))
    return `expected synchronous_standby_names without FIRST or ANY before version 10, got '${list}': the server would not start`
  const wanted = parseStandbys(list)
  if (!wanted || values.synchronous_commit === 'off' || values.synchronous_commit === 'local') return undefined
  if (wanted.count > max_wal_senders)
    return `expected max_wal_senders of at least ${wanted.count} for synchronous_standby_names='${list}', got ${max_wal_senders}: commits would wait forever`
  return wanted.count > wanted.names.length && !wanted.names.includes('*')
    ? `expected synchronous_standby_names to list at least ${wanted.count} standbys, got '${list}': commits would wait forever, unless standbys share a name`
    : undefined
}
