/** The colour theme: the system's, unless the user has chosen one. */
import { effect } from '@preact/signals'
import type { TraceView } from './view.js'

const KEY = 'faultline theme'

export function keepTheme({ theme }: Pick<TraceView, 'theme'>, page: Document): void {
  // A page that embeds the viewer may have chosen the theme.
  const saved = page.documentElement.dataset.theme ?? readStoredTheme()
  if (saved === 'light' || saved === 'dark') theme.value = saved
  effect(() => {
    if (theme.value === 'system') delete page.documentElement.dataset.theme
    else {
      page.documentElement.dataset.theme = theme.value
      store(theme.value)
    }
  })
}

export function switchTheme({ theme }: Pick<TraceView, 'theme'>): void {
  const isDark =
    theme.value === 'dark' || (theme.value === 'system' && matchMedia('(prefers-color-scheme: dark)').matches)
  theme.value = isDark ? 'light' : 'dark'
}

// A page opened from disk may be denied access to storage.
function readStoredTheme(): string | null {
  try {
    return localStorage.getItem(KEY)
  } catch {
    return null
  }
}

function store(theme: string): void {
  try {
    localStorage.setItem(KEY, theme)
  } catch {
    // The choice then lasts only until the page is closed.
  }
}
