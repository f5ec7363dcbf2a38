/** koa2-ratelimit reads a counter and then sets it, so the first two requests may count as one. */
import Koa from 'koa'
import { RateLimit, Stores } from 'koa2-ratelimit'

const store = new Stores.Redis({ url: 'redis://cache' })
new Koa()
  .use(RateLimit.middleware({ store, interval: 60_000, max: 5 }))
  .use((context) => {
    context.body = {}
  })
  .listen(3000)
