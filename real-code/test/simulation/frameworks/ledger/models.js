/** The tables of the ledger. The benchmark uses four of them; the rest give the service its size. */
import { DataTypes, Sequelize } from 'sequelize'

export const sequelize = new Sequelize(process.env.DATABASE_URL, { logging: false, define: { timestamps: false } })

const { INTEGER, TEXT, UUID, UUIDV4 } = DataTypes
const id = { type: UUID, defaultValue: UUIDV4, primaryKey: true }

export const User = sequelize.define('user', { name: { type: TEXT, primaryKey: true } })
export const Wallet = sequelize.define('wallet', { owner: { type: TEXT, primaryKey: true }, balance: INTEGER })
export const Transfer = sequelize.define('transfer', { id, key: TEXT, source: TEXT, target: TEXT, amount: INTEGER })
export const Entry = sequelize.define('entry', { id, owner: TEXT, amount: INTEGER })
Transfer.hasMany(Entry)

const RESOURCES = 'address card contact coupon device dispute invoice limit merchant notice payout plan refund webhook'

export const resources = RESOURCES.split(' ').map((name) => {
  const model = sequelize.define(name, { id, label: { type: TEXT, validate: { len: [1, 80] } }, status: TEXT })
  model.belongsTo(User)
  User.hasMany(model)
  return model
})
