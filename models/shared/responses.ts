/** An observer for nodes that answer each operation at once, from their local state. */
import { Record, type RecordOf } from 'immutable'
import type { Json, NodeId, OpId } from '../../kernel/index.js'

export type LocalResponse = { readonly type: 'ok'; readonly value: Json } | { readonly type: 'fail' }

interface Invocation {
  readonly id: OpId
  readonly f: string
  readonly value?: Json
}

interface RespondingStep<Operation, State> {
  readonly node: NodeId
  readonly event: { readonly type: string; readonly operation?: Operation }
  readonly before: State
  readonly completed: readonly { readonly operation: OpId; readonly type: 'ok' | 'fail'; readonly value?: Json }[]
}

/** `expected` and `actual` are a value as JSON, `failure` or `no response`. */
const WrongResponse = Record({ operation: '' as OpId, f: '', node: '' as NodeId, expected: '', actual: '' })

/** `setting` is the part of the configuration that responses depend on. `wrong` is the first wrong response. */
export type ResponseCheck<Setting> = RecordOf<{ setting: Setting; wrong: ReturnType<typeof WrongResponse> | null }>
const ResponseCheckRecord = Record({ setting: null as unknown, wrong: null as unknown })

export const responseCheck = <Setting>(setting: Setting): ResponseCheck<Setting> =>
  ResponseCheckRecord({ setting }) as unknown as ResponseCheck<Setting>

const responseText = (response: LocalResponse | undefined): string =>
  response === undefined ? 'no response' : response.type === 'fail' ? 'failure' : JSON.stringify(response.value)

/** The observer's step. Its state never changes in a correct run, so it adds no states to a search. */
export function checkResponse<Setting, Operation extends Invocation, State>(
  check: ResponseCheck<Setting>,
  { node, event: { operation }, before, completed }: RespondingStep<Operation, State>,
  expectedResponse: (setting: Setting, operation: Operation, state: State) => LocalResponse,
): ResponseCheck<Setting> {
  if (operation === undefined || check.wrong !== null) return check
  const { id, f } = operation
  const response = completed.find((each) => each.operation === id)
  // A read has no value of its own, and in a variant each look at a missing member costs a stack trace.
  const value = response?.value === undefined ? (operation.value ?? null) : response.value
  const actual = responseText(response && { type: response.type, value })
  const expected = responseText(expectedResponse(check.setting, operation, before))
  return actual === expected ? check : check.set('wrong', WrongResponse({ operation: id, f, node, expected, actual }))
}
