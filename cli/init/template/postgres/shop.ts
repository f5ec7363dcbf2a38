/** The service: ordinary code on the `pg` driver. Its host, `db`, is the name of a role in shop.check.ts. */
import pg from 'pg'

export function server() {
  const pool = new pg.Pool({ connectionString: 'postgres://shop:secret@db:5432/shop' })

  return {
    /** Resolves with whether the product was in stock. */
    async buy(product: string, customer: string): Promise<boolean> {
      const client = await pool.connect()
      try {
        await client.query('begin')
        const { rows } = await client.query('select stock from products where id = $1 for update', [product])
        const isInStock = rows[0].stock > 0
        if (isInStock) {
          await client.query('update products set stock = stock - 1 where id = $1', [product])
          await client.query('insert into orders (product, customer) values ($1, $2)', [product, customer])
        }
        await client.query('commit')
        client.release()
        return isInStock
      } catch (error) {
        // Closing the connection rolls the transaction back.
        client.release(true)
        throw error
      }
    },
  }
}
