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
  const href = holder?.getAttribute('href') ?? embedded
  if (!isEmbedded && href === undefined) return null
  // The link takes its space before it has an address, because the header must not grow once the page is laid out.
  return (
    <>
      {' · '}
      <a
        href={href ?? '#'}
        style={{ visibility: href === undefined ? 'hidden' : 'visible' }}
        {...(isEmbedded && { target: '_blank', rel: 'noopener' })}
      >
        All results of this check
      </a>
    </>
  )
}
