/** The schema of the library, a table for the effects of the handler, and one message. */
import library from 'pg-transactional-outbox'

const names = { outboxOrInbox: 'inbox', schema: 'public', table: 'inbox', nextMessagesName: 'next_messages' }
export const setup = `${library.DatabaseSetup.dropAndCreateTable(names)}
${library.DatabaseSetup.createPollingFunction(names)}
create table effects (what text);
insert into inbox (id, aggregate_type, aggregate_id, message_type, payload)
  values ('00000000-0000-0000-0000-000000000001', 'order', '1', 'paid', '{}');`
