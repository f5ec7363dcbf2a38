/**
 * Translates the requests and responses of etcd's robustness tests (`tests/robustness/model/types.go`) into operations of
 * the `etcd` specification.
 */
import { isList, showValue, type Value } from '../../../kernel/base/index.js'
import type { JsonObject } from './json-object.js'
import { isZeroValue } from './outcome-conflicts.js'
import { isJsonObject, type TimedRow } from './timed-json.js'

export interface EtcdCall {
  readonly f: string
  readonly input: Value
  /** Absent if the client saw an error. */
  readonly output?: Value
  /** Store revision in the response; 0 or less if it has none. */
  readonly revision: number
  readonly mayWrite: boolean
}

const BODIES = 'Range Txn LeaseGrant LeaseRevoke Defragment Compact'
/** The tests record values of this many bytes or more as FNV-1a hashes, except inside transactions. */
const HASHED_BYTES_MIN = 20

export class EtcdDecoder {
  /** @param onUnmodelled receives each request type or non-zero field that the specification lacks */
  constructor(
    readonly row: TimedRow,
    readonly onUnmodelled: (what: string) => void,
  ) {}

  decode(): EtcdCall {
    const request = this.#struct(this.row.cells.input, `Type ${BODIES}`)
    const response = this.#struct(this.row.cells.output, `${BODIES} ClientError Revision member-id Error`)
    const revision = this.#integer(response.Revision)
    const f = this.#text(request.Type)
    if (f === '') throw this.row.error('the Type of an etcd request', request.Type)
    const { input, output, mayWrite = false } = this.#body(f, request, response, revision)
    if (response.Error || !Number.isFinite(this.row.end)) return { f, input, revision: 0, mayWrite }
    if (response.ClientError && f !== 'compact') this.onUnmodelled(`a ClientError of ${f}`)
    else if (revision <= 0 && f !== 'compact' && f !== 'defragment') this.onUnmodelled('a response without a revision')
    return { f, input, output, revision, mayWrite }
  }

  #body(
    f: string,
    request: JsonObject,
    response: JsonObject,
    revision: number,
  ): { input: Value; output: Value; mayWrite?: boolean } {
    switch (f) {
      case 'range':
        return { input: this.#range(request.Range, ' Revision'), output: { revision, ...this.#result(response.Range) } }
      case 'txn': {
        const txn = this.#struct(request.Txn, 'Conditions OperationsOnSuccess OperationsOnFailure')
        const { Failure, Results } = this.#struct(response.Txn, 'Failure Results')
        const success = this.#list(txn.OperationsOnSuccess).map((step) => this.#step(step))
        const failure = this.#list(txn.OperationsOnFailure).map((step) => this.#step(step))
        return {
          input: { compare: this.#list(txn.Conditions).map((each) => this.#condition(each)), success, failure },
          output: { revision, succeeded: !Failure, results: this.#list(Results).map((each) => this.#result(each)) },
          mayWrite: [...success, ...failure].some(({ op }) => op !== 'range'),
        }
      }
      case 'leaseGrant':
        return { input: this.#lease(this.#struct(request.LeaseGrant, 'LeaseID').LeaseID), output: { revision } }
      case 'leaseRevoke':
        return {
          input: this.#lease(this.#struct(request.LeaseRevoke, 'LeaseID').LeaseID),
          output: { revision },
          mayWrite: true,
        }
      case 'compact': {
        const error = this.#text(response.ClientError)
        const output = error === '' ? 'ok' : /compacted|future/.exec(error)?.[0]
        if (output === undefined) this.onUnmodelled(`the error ${showValue(error)}`)
        return { input: this.#integer(this.#struct(request.Compact, 'Revision').Revision), output: output ?? error }
      }
      case 'defragment':
        return { input: null, output: null }
      default:
        this.onUnmodelled(`the request type ${showValue(f)}`)
        return { input: request, output: response, mayWrite: true }
    }
  }

  #range(value: Value | undefined, moreFields = ''): JsonObject {
    const { Start, End, Limit, KeysOnly, Revision } = this.#struct(value, `Start End Limit KeysOnly${moreFields}`)
    const options = {
      end: this.#text(End),
      limit: this.#integer(Limit),
      keysOnly: Boolean(KeysOnly),
      revision: this.#integer(Revision),
    }
    return { key: this.#text(Start), ...withoutZeros(options) }
  }

  #condition(value: Value): JsonObject {
    const { Key, ExpectedRevision, ExpectedVersion } = this.#struct(value, 'Key ExpectedRevision ExpectedVersion')
    const [key, version] = [this.#text(Key), this.#integer(ExpectedVersion)]
    return version > 0 ? { key, version } : { key, modified: this.#integer(ExpectedRevision) }
  }

  #step(value: Value): JsonObject {
    const { Type = null, Range, Put, Delete } = this.#struct(value, 'Type Range Put Delete')
    if (Type === 'range-operation') return { op: 'range', ...this.#range(Range) }
    if (Type === 'delete-operation') return { op: 'delete', key: this.#text(this.#struct(Delete, 'Key').Key) }
    if (Type !== 'put-operation') {
      this.onUnmodelled(`the operation type ${showValue(Type)}`)
      return { op: Type }
    }
    const put = this.#struct(Put, 'Key Value LeaseID')
    return {
      op: 'put',
      key: this.#text(put.Key),
      value: this.#value(put.Value),
      ...withoutZeros({ lease: this.#lease(put.LeaseID) }),
    }
  }

  #result(value: Value | undefined): JsonObject {
    const { KVs, Count, Deleted } = this.#struct(value, 'KVs Count Deleted')
    const kvs = this.#list(KVs).map((each) => {
      const kv = this.#struct(each, 'Key Value ModRevision Version')
      const version = withoutZeros({ version: this.#integer(kv.Version) })
      return {
        key: this.#text(kv.Key),
        value: this.#value(kv.Value),
        modified: this.#integer(kv.ModRevision),
        ...version,
      }
    })
    return withoutZeros({ kvs: kvs.length > 0 && kvs, count: this.#integer(Count), deleted: this.#integer(Deleted) })
  }

  /** Returns a short value as text and a long one as its hash. */
  #value(value: Value | undefined): string | number {
    const fields = this.#struct(value, 'Value Hash')
    if (fields.Hash) return this.#integer(fields.Hash)
    const text = this.#text(fields.Value)
    const bytes = new TextEncoder().encode(text)
    if (bytes.length < HASHED_BYTES_MIN) return text
    return bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193) >>> 0, 0x811c9dc5)
  }

  /** Lease IDs have 64 bits, so they are kept as text; "" is no lease. */
  #lease(value: Value | undefined): string {
    return typeof value === 'string' ? value : String(this.#integer(value) || '')
  }

  /** @param fields the modelled fields, separated by spaces */
  #struct(value: Value | undefined, fields: string): JsonObject {
    if (value === undefined || value === null) return {}
    if (!isJsonObject(value)) throw this.row.error(`an object with ${fields.replaceAll(' ', ', ')}`, value)
    const known = fields.split(' ')
    for (const [name, field] of Object.entries(value))
      if (!known.includes(name) && !isZeroValue(field)) this.onUnmodelled(`the field ${showValue(name)}`)
    return value
  }

  #list(value: Value = null): readonly Value[] {
    if (value === null || isList(value)) return value ?? []
    throw this.row.error('a list', value)
  }

  #text(value: Value = null): string {
    if (value === null || typeof value === 'string') return value ?? ''
    throw this.row.error('a text', value)
  }

  #integer(value: Value = null): number {
    if (value === null || Number.isInteger(value) || (typeof value === 'string' && /^-?\d{1,15}$/.test(value)))
      return Number(value)
    throw this.row.error('an integer', value)
  }
}

const withoutZeros = (object: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([, value]) => value))
