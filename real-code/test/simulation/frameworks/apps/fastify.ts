/** Fastify, with its logger, a schema and a top-level await. */
import Fastify from 'fastify'
import { deposit } from './wallet.js'

const app = Fastify({ logger: true })
const body = { type: 'object', required: ['n'], properties: { n: { type: 'integer' } } }
app.post<{ Body: { n: number } }>('/deposit', { schema: { body } }, (request) => deposit(request.body.n))
await app.listen({ port: 3000 })
