/** A link to the overview of a check, if the page embeds one or was written beside one. */
import { useEffect, useState } from 'preact/hooks'
import { embeddedPageUrl } from './payload.js'

export function OverviewLink() {
  const [embedded, setEmbedded] = useState<string>()
  const holder = document.getElementById('overview')
  const isEmbedded = holder?.hasAttribute('data-page') === true
  useEffect(() => {
    if (isEmbedded) void embeddedPageUrl(holder).then(setEmbedded)
  }, [])
  const file = holder?.getAttribute('href') ?? undefined
  if (!isEmbedded && file === undefined) return null
  // The text is there before its address, because the header must not grow once the page is laid out.
  return (
    <>
      {' · '}
      <a href={file ?? embedded} {...(isEmbedded && { target: '_blank', rel: 'noopener' })}>
        All results of this check
      </a>
    </>
  )
}
