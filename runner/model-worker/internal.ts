/** For a kind of worker that answers further jobs, besides those on models. */
export { createModelJobHandler } from './jobs.js'
