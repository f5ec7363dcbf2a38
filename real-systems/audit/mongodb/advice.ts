/** Applying changes to MongoDB. Concerns and read preferences belong to the client, not to mongod.conf. */
import { planEdits } from '../advice/edits.js'
import { type Adviser, manualStep, pickChanged } from '../advice/steps.js'

const OPTIONS = ['w', 'journal', 'readConcernLevel', 'readPreference']

export const mongodbAdviser: Adviser = {
  steps: (subject, change) => [
    ...planEdits(subject, pickChanged(change, OPTIONS), {
      fallbackFile: "the options of each client's connection string (after ?, joined with &)",
      siblings: OPTIONS.filter((name) => subject.setup.spellings[name]?.syntax === 'uri'),
    }),
    manualStep('Restart the clients.'),
  ],
  costs: {
    w: 'lost availability: writes block while no majority of members can acknowledge them (wtimeoutMS limits the wait)',
    journal: 'writes wait for a disk flush',
    readConcernLevel: 'reads fall behind while a majority of members lags',
    readPreference: 'lost availability: the primary serves all reads, which fail while there is none',
  },
}
