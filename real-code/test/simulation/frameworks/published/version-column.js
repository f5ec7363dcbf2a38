/** TypeORM increments a version column when it saves, but does not compare it. */
import express from 'express'
import { DataSource, EntitySchema } from 'typeorm'

const columns = { id: { type: 'int', primary: true }, likes: { type: 'int' }, version: { type: 'int', version: true } }
const Post = new EntitySchema({ name: 'post', columns })
const source = await new DataSource({ type: 'postgres', url: 'postgres://db/app', entities: [Post] }).initialize()
const posts = source.getRepository(Post)

express()
  .post('/like', async (_, res) => {
    const post = await posts.findOneBy({ id: 1 })
    await posts.save({ ...post, likes: post.likes + 1 })
    res.json({})
  })
  .listen(3000)
