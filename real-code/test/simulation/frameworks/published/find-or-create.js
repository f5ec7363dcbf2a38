/** Without a unique index, Sequelize's findOrCreate may create two rows. */
import express from 'express'
import { DataTypes, Sequelize } from 'sequelize'

const sequelize = new Sequelize('postgres://db/app', { logging: false })
const Tag = sequelize.define('tag', { name: DataTypes.TEXT }, { timestamps: false })

express()
  .put('/tags/:name', async (req, res) => res.json((await Tag.findOrCreate({ where: { name: req.params.name } }))[0]))
  .listen(3000)
