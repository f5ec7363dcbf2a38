/**
 * Filters the index page of a check to the rows that contain all search words. Without scripts the page shows every
 * row. Also opens the counterexample pages that a single-file report embeds.
 */
import { signal } from '@preact/signals'
import { embeddedPageUrl } from './payload.js'
import { keepTheme, switchTheme } from './theme.js'
import type { Theme } from './view.js'

interface Row {
  readonly element: HTMLElement
  readonly text: string
}

/** Containers that are hidden when all their rows are: groups, folded passes, then protocols. */
const FRAMES = '.group, .passes, main > section:not(.surprises)'

export function filterIn(page: Document): void {
  const field = page.querySelector<HTMLInputElement>('input[type=search]')
  const counter = page.querySelector('output')
  if (field === null || counter === null) return
  const rows = [...page.querySelectorAll<HTMLElement>('.group li')].map((element): Row => {
    const protocol = element.closest('section')?.querySelector('h2')?.textContent ?? ''
    return { element, text: `${protocol} ${element.textContent}`.toLowerCase() }
  })
  const filter = () => {
    const words = field.value.toLowerCase().split(/\s+/)
    for (const { element, text } of rows) element.hidden = !words.every((word) => text.includes(word))
    for (const frame of page.querySelectorAll<HTMLElement>(FRAMES))
      frame.hidden = frame.querySelector('.group li:not([hidden])') === null
    if (field.value !== '') for (const fold of page.querySelectorAll<HTMLDetailsElement>('.passes')) fold.open = true
    const left = rows.filter(({ element }) => !element.hidden).length
    counter.textContent = left === rows.length ? '' : `${left} of ${rows.length}`
  }
  field.addEventListener('input', filter)
  page.addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.target === field || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    field.focus()
  })
  // The browser restores the search text on back navigation.
  addEventListener('pageshow', filter)
  for (const element of page.querySelectorAll<HTMLElement>('.scripted')) element.hidden = false
}

async function linkEmbeddedPages(page: Document): Promise<void> {
  for (const holder of page.querySelectorAll('script[data-page]')) {
    const href = await embeddedPageUrl(holder)
    for (const link of page.querySelectorAll(`a[href="#${holder.id}"]`)) Object.assign(link, { href, target: '_blank' })
  }
}

const theme = signal<Theme>('system')
keepTheme({ theme }, document)
document.querySelector('.theme')?.addEventListener('click', () => switchTheme({ theme }))
filterIn(document)
void linkEmbeddedPages(document)
