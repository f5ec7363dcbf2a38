// A search box. The faulty one shows whichever response arrives last.
import { debounceTime, mergeMap, Subject, switchMap } from 'rxjs'

export const db = () => ({ search: (query) => `results for ${query}` })

export function app({ call, config, show }) {
  const queries = new Subject()
  const flatten = config.fixed ? switchMap : mergeMap
  const responses = queries.pipe(
    debounceTime(100),
    flatten((query) => call('db', 'search', query)),
  )
  responses.subscribe((results) => {
    show.results = results
  })
  return {
    type(query) {
      show.query = query
      queries.next(query)
    },
  }
}
