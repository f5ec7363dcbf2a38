/** Koa, with a router and a body parser. */
import { bodyParser } from '@koa/bodyparser'
import Router from '@koa/router'
import Koa from 'koa'
import { deposit } from './wallet.js'

const router = new Router().post('/deposit', async (context) => {
  context.body = await deposit(context.request.body.n)
})
new Koa().use(bodyParser()).use(router.routes()).listen(3000)
