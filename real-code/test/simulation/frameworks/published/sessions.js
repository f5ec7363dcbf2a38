/** Sessions in Redis. connect-redis 4.0.2 rewrites a session that a request only read, and 6.0.0 one that was logged out. */
import connectRedis402 from 'connect-redis-4.0.2'
import connectRedis403 from 'connect-redis-4.0.3'
import connectRedis600 from 'connect-redis-6.0.0'
import express from 'express'
import session from 'express-session'
import Redis from 'ioredis'

const versions = { '4.0.2': connectRedis402, '4.0.3': connectRedis403, '6.0.0': connectRedis600 }
const store = new (versions[process.env.VERSION](session))({ client: new Redis('redis://cache') })

express()
  .use(session({ store, secret: 'test', resave: false, saveUninitialized: false }))
  .get('/me', (req, res) => res.json({ user: req.session.user }))
  .post('/theme', (req, res) => {
    if (req.session.user !== undefined) req.session.theme = 'dark'
    res.json({})
  })
  .post('/logout', (req, res) => req.session.destroy(() => res.json({})))
  .listen(3000)
