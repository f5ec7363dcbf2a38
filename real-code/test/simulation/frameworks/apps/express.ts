/** Express, with the usual middleware, logs and metrics. */
import 'dotenv/config'
import compression from 'compression'
import cors from 'cors'
import express from 'express'
import helmet from 'helmet'
import morgan from 'morgan'
import pino from 'pino'
import { pinoHttp } from 'pino-http'
import prometheus from 'prom-client'
import winston from 'winston'
import { deposit } from './wallet.js'

prometheus.collectDefaultMetrics()
const audit = winston.createLogger({ transports: [new winston.transports.File({ filename: 'logs/audit.log' })] })
const logger = pino({ transport: { target: 'pino-pretty' } })

const app = express()
app.use(helmet(), cors(), morgan('combined'), compression(), pinoHttp({ logger }), express.json())
app.post('/deposit', async (req, res) => {
  audit.info('deposit', req.body)
  res.json(await deposit(req.body.n))
})
app.get('/metrics', async (_, res) => res.send(await prometheus.register.metrics()))
app.listen(3000)
