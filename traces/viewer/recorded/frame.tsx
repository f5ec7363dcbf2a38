/** The frame shared by history, state-space and machine pages: header, buttons, shortcuts and help. */
import { type Signal, signal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { toggle } from '../events.js'
import { HelpDialog, type Sign } from '../help-dialog.js'
import { OverviewLink } from '../overview-link.js'
import { isolatedText } from '../text.js'
import { switchTheme } from '../theme.js'
import type { Theme } from '../view.js'

export interface PageFrame {
  readonly theme: Signal<Theme>
  readonly isTable: Signal<boolean>
  readonly isHelpOpen: Signal<boolean>
}

export const frameOf = (): PageFrame => ({ theme: signal('system'), isTable: signal(false), isHelpOpen: signal(false) })

export interface Shortcut {
  readonly keys: readonly string[]
  readonly description: string
  readonly act: () => void
}

interface PageLayoutProps {
  readonly frame: PageFrame
  /** Absent if the page has no verdict. */
  readonly verdict?: 'valid' | 'invalid' | 'unknown' | undefined
  readonly title: ComponentChildren
  readonly target: string
  readonly facts: readonly string[]
  readonly keys: readonly Shortcut[]
  readonly signs: readonly Sign[]
  readonly children: ComponentChildren
}

export const VERDICT_MARKS = { valid: ['good', '✓'], invalid: ['bad', '✗'], unknown: ['open', '?'] } as const

export function VerdictMark({ verdict }: { verdict: keyof typeof VERDICT_MARKS }) {
  const [tone, sign] = VERDICT_MARKS[verdict]
  return (
    <span class={tone} title={verdict}>
      <span aria-hidden="true">{sign}</span>
      <span class="unseen">{verdict}: </span>
    </span>
  )
}

export function PageLayout({ frame, verdict, title, target, facts, keys, signs, children }: PageLayoutProps) {
  const common: readonly Shortcut[] = [
    { keys: ['t'], description: 'as a table, or as a picture', act: () => toggle(frame.isTable) },
    { keys: ['c'], description: 'light or dark', act: () => switchTheme(frame) },
    { keys: ['?'], description: 'this list', act: () => toggle(frame.isHelpOpen) },
  ]
  const all = [...keys, ...common]
  useKeys(all)
  return (
    <>
      <header>
        <div class="title">
          <h1>
            {verdict !== undefined && <VerdictMark verdict={verdict} />} {title}
          </h1>
          <p class="target">{isolatedText(target)}</p>
          <div class="buttons">
            <button type="button" onClick={() => switchTheme(frame)} title="Light or dark (c)">
              Theme
            </button>
            <button
              type="button"
              aria-pressed={frame.isTable.value}
              onClick={() => toggle(frame.isTable)}
              title="As a table (t)"
            >
              Table
            </button>
            <button type="button" onClick={() => toggle(frame.isHelpOpen)} title="Keys and symbols (?)">
              Help
            </button>
          </div>
        </div>
        <p class="facts">
          {isolatedText(facts.join(' · '))}
          <OverviewLink />
        </p>
      </header>
      {children}
      {frame.isHelpOpen.value && <HelpDialog isOpen={frame.isHelpOpen} keys={all} signs={signs} />}
    </>
  )
}

/** Listens to the shortcuts from the latest render. */
function useKeys(keys: readonly Shortcut[]): void {
  const now = useRef(keys)
  now.current = keys
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented || isHandledByTarget(event)) return
      const found = now.current.find(({ keys: names }) => names.includes(event.key))
      if (found === undefined) return
      event.preventDefault()
      found.act()
    }
    document.addEventListener('keydown', listen)
    return () => document.removeEventListener('keydown', listen)
  }, [])
}

/** Whether the focused element should handle the key: a dialog, a form field, or a scroll area for the paging keys. */
function isHandledByTarget({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return false
  if (target.closest('dialog') !== null) return key !== '?'
  const isField = target.matches('input:not([type=range]), select, textarea')
  return isField || (target.matches('[data-scrolls]') && (key === 'PageDown' || key === 'PageUp'))
}
