/** Tests which exchanges with the server a request causes. */
import { expect, test } from 'vitest'
import { Conversation } from './conversation.js'
import { SchemaFeatures } from './features.js'
import { SessionState } from './session-state.js'
import { decodeFrames, encodeBind, encodeFrame, FLUSH, makeErrorFrame, makeFrame, SYNC } from './wire.js'

test('a request that fails without a Sync ends only after the server has rolled back', () => {
  const conversation = new Conversation(new SessionState({}, () => new SchemaFeatures([])))
  const request = [encodeFrame('P', '\0select 1 / 0\0\0\0'), encodeBind(''), encodeFrame('E', '\0\0\0\0\0'), FLUSH]
  const script = conversation.serve(decodeFrames(Buffer.concat(request)), true)
  script.next()
  const error = makeErrorFrame({ C: '22012' })
  expect(script.next([error]).value).toMatchObject({ bytes: SYNC })
  expect(script.next([makeFrame('Z', 'I')])).toEqual({ done: true, value: [error] })
  expect(conversation.isInTransaction).toBe(true)
})
