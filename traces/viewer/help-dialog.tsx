/** The help dialog: keyboard shortcuts and diagram symbols. */
import type { Signal } from '@preact/signals'
import { useLayoutEffect, useRef } from 'preact/hooks'

const NAMES: Readonly<Record<string, string>> = { ArrowRight: '→', ArrowDown: '↓', ArrowLeft: '←', ArrowUp: '↑' }

export type Sign = readonly [sign: string, meaning: string]

export interface HelpProps {
  readonly isOpen: Signal<boolean>
  readonly keys: readonly { readonly keys: readonly string[]; readonly description: string }[]
  readonly signs: readonly Sign[]
}

export function HelpDialog({ isOpen, keys, signs }: HelpProps) {
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => dialog.current?.showModal(), [])
  const close = () => {
    isOpen.value = false
  }
  return (
    <dialog ref={dialog} class="help" aria-labelledby="help-title" onClose={close}>
      {/* Otherwise the button gets the focus, and the dialog scrolls to its end. */}
      <h2 id="help-title" tabIndex={-1} autofocus>
        Keys and symbols
      </h2>
      <div class="columns">
        <dl>
          {keys.map(({ keys: names, description }) => (
            <div key={description}>
              <dt>
                {(names.length > 3 ? [`${names[0]}–${names.at(-1)}`] : names).map((name) => (
                  <kbd key={name}>{NAMES[name] ?? name}</kbd>
                ))}
              </dt>
              <dd>{description}</dd>
            </div>
          ))}
        </dl>
        <dl>
          {signs.map(([sign, meaning]) => (
            <div key={sign}>
              <dt class="sign">{sign}</dt>
              <dd>{meaning}</dd>
            </div>
          ))}
        </dl>
      </div>
      <button type="button" onClick={close}>
        Close
      </button>
    </dialog>
  )
}
