/** The inbox of pg-transactional-outbox: the program. */
import { getDisabledLogger, initializePollingMessageListener } from 'pg-transactional-outbox'

export function service() {
  const settings = {
    dbSchema: 'public',
    dbTable: 'inbox',
    nextMessagesFunctionName: 'next_messages',
    nextMessagesFunctionSchema: 'public',
    enableMaxAttemptsProtection: true,
    enablePoisonousMessageProtection: true,
    messageCleanupIntervalInMs: 0,
  }
  const handle = async (_: unknown, client) => {
    await client.query("insert into effects values ('debit')")
    await client.query("insert into effects values ('credit')")
  }
  initializePollingMessageListener(
    { outboxOrInbox: 'inbox', dbListenerConfig: { host: 'db' }, settings },
    { handle },
    getDisabledLogger(),
  )
}
