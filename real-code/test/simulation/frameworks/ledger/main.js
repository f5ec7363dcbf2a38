/** A wallet service on Express and Sequelize, with 18 models, 72 routes and the usual middleware. */
import compression from 'compression'
import cors from 'cors'
import express from 'express'
import helmet from 'helmet'
import jwt from 'jsonwebtoken'
import morgan from 'morgan'
import winston from 'winston'
import { z } from 'zod'
import { Entry, resources, sequelize, Transfer, Wallet } from './models.js'

const logger = winston.createLogger({ format: winston.format.json(), transports: [new winston.transports.Console()] })
const app = express()
app.use(helmet(), cors(), compression(), morgan('tiny'), express.json())
app.use((req, _, next) => {
  req.user = jwt.verify(req.get('authorization').replace('Bearer ', ''), process.env.JWT_SECRET).sub
  next()
})

for (const model of resources) {
  const fields = z.object({ label: z.string(), status: z.enum(['open', 'closed']) })
  const where = (req) => ({ where: { id: req.params.id, userName: req.user } })
  const router = express.Router()
  router.get('/', async (req, res) => res.json(await model.findAll({ where: { userName: req.user } })))
  router.post('/', async (req, res) => res.json(await model.create({ ...fields.parse(req.body), userName: req.user })))
  router.get('/:id', async (req, res) => res.json(await model.findOne(where(req))))
  router.put('/:id', async (req, res) => res.json(await model.update(fields.parse(req.body), where(req))))
  router.delete('/:id', async (req, res) => res.json(await model.destroy(where(req))))
  app.use(`/${model.tableName}`, router)
}

const transferFields = z.object({ target: z.string(), amount: z.number().int().positive() })

app.get('/wallet', async (req, res) => res.json(await Wallet.findByPk(req.user)))
app.post('/transfers', async (req, res) => {
  const { target, amount } = transferFields.parse(req.body)
  const [source, key] = [req.user, req.get('idempotency-key')]
  const transfer = await sequelize.transaction(async (transaction) => {
    const wallets = await Wallet.findAll({
      where: { owner: [source, target] },
      order: ['owner'],
      lock: true,
      transaction,
    })
    const earlier = await Transfer.findOne({ where: { key }, transaction })
    if (earlier !== null || wallets.find(({ owner }) => owner === source).balance < amount) return earlier
    const created = await Transfer.create({ key, source, target, amount }, { transaction })
    const changes = wallets.map(({ owner }) => ({ owner, amount: owner === source ? -amount : amount }))
    for (const [i, wallet] of wallets.entries())
      await wallet.update({ balance: wallet.balance + changes[i].amount }, { transaction })
    await Entry.bulkCreate(
      changes.map((change) => ({ ...change, transferId: created.id })),
      { transaction },
    )
    return created
  })
  logger.info('transfer', { key })
  res.status(transfer === null ? 409 : 201).json(transfer)
})
app.use((error, _req, res, _next) => {
  logger.error(error.message)
  res.status(500).json({ error: 'internal' })
})

sequelize.authenticate().then(
  () => app.listen(3000),
  (error) => logger.error(error.message),
)
