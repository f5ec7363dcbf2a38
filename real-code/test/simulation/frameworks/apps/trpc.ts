/** tRPC on its standalone adapter. */
import { initTRPC } from '@trpc/server'
import { createHTTPServer } from '@trpc/server/adapters/standalone'
import { z } from 'zod'
import { deposit } from './wallet.js'

const t = initTRPC.create()
const router = t.router({
  deposit: t.procedure.input(z.object({ n: z.number() })).mutation(({ input }) => deposit(input.n)),
})
createHTTPServer({ router }).listen(3000)
