/** Maps the log of `tickets.py` to its model: `npx faultline conform mapping.ts tickets.jsonl`. */
import { logFormat } from 'faultline'
import { ticketsSuite } from './tickets.js'

export const format = logFormat(ticketsSuite, {
  line: ({ host: node, event, worker, request, ticket }) => {
    if (event === 'ask') return { node, type: 'invoke', operation: { f: 'take', id: request } }
    if (event === 'grant') return { node, from: worker, message: { request }, sent: [{ message: { ticket } }] }
    if (event === 'got') return { node, from: 'server', message: { request, ticket } }
    return event === 'restart' ? { node, type: 'restart' } : 'not about tickets'
  },
  unlogged: [{ type: 'crash' }],
})
