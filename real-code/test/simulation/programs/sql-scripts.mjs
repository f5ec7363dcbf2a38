// Runs one script of the configuration on one connection, and returns the result of each statement.
// A statement is SQL for the simple protocol, [sql, ...values] for the extended one, { notification: true }
// to wait for one, or { received: true } for those so far.
import pg from 'pg'

const resultOf = ({ rows, fields, rowCount, command }) =>
  fields.length > 0 ? rows.map((row) => Object.values(row).join(':')).join('+') : String(rowCount ?? command)

export const app = ({ config }) => ({
  async run(index) {
    const client = new pg.Client({ host: 'db', user: 'anyone', database: 'anything', ...config.connection })
    const notification = new Promise((resolve) => client.on('notification', resolve).on('error', () => {}))
    const received = []
    client.on('notification', ({ processId, payload }) =>
      received.push(processId === client.processID ? `own ${payload}` : payload),
    )
    await client.connect()
    const results = []
    for (const statement of config.scripts[index]) {
      if (statement.received) {
        results.push(received.join())
        continue
      }
      const [text, ...values] = [statement].flat()
      const queryMode = Array.isArray(statement) ? 'extended' : undefined
      results.push(
        statement.notification
          ? (await notification).payload
          : await client.query({ text, values, queryMode }).then(
              (result) => [result].flat().map(resultOf).join('/'),
              (error) => error.code,
            ),
      )
    }
    return results
  },
})
