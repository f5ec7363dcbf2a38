/** The page of a check that has no results, because it has not finished or ended with an error. */
import { asset, isolatedHtml, page } from './html.js'

export const errorPage = (message: string): string =>
  page({
    title: 'Faultline: nothing was checked',
    style: asset('check.css'),
    body: [
      '<header><h1>The check has no result</h1></header>',
      '<main>',
      ...message.split('\n').map((line) => `<p class="bad">${isolatedHtml(line)}</p>`),
      '</main>',
    ].join('\n'),
  })
