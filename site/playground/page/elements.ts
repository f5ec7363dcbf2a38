/** The elements of index.html, by id. */

const byId = <Element extends HTMLElement = HTMLElement>(id: string): Element => document.getElementById(id) as Element

export const elements = {
  check: byId<HTMLButtonElement>('check'),
  prove: byId<HTMLButtonElement>('prove'),
  stop: byId<HTMLButtonElement>('stop'),
  share: byId<HTMLButtonElement>('share'),
  reset: byId<HTMLButtonElement>('reset'),
  options: byId<HTMLInputElement>('options'),
  examples: byId<HTMLSelectElement>('examples'),
  drafts: byId<HTMLOptGroupElement>('drafts'),
  editor: byId('editor'),
  status: byId('status'),
  progress: byId('progress'),
  views: byId('views'),
  showDiagram: byId<HTMLButtonElement>('show-diagram'),
  showReport: byId<HTMLButtonElement>('show-report'),
  counterexamples: byId<HTMLSelectElement>('counterexamples'),
  download: byId<HTMLAnchorElement>('download'),
  diagram: byId('diagram'),
  report: byId('report'),
}
