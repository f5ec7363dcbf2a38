/** Hono on its adapter for Node. */
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { logger } from 'hono/logger'
import { deposit } from './wallet.js'

const app = new Hono().use(logger()).post('/deposit', async (c) => c.json(await deposit((await c.req.json()).n)))
serve({ fetch: app.fetch, port: 3000 })
