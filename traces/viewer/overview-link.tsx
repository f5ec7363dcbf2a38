/** A link to the overview of a check, if the page embeds one. */
import { useEffect, useState } from 'preact/hooks'
import { embeddedPageUrl } from './payload.js'

export function OverviewLink() {
  const [href, setHref] = useState<string>()
  useEffect(() => {
    const holder = document.getElementById('overview')
    if (holder?.hasAttribute('data-page')) void embeddedPageUrl(holder).then(setHref)
  }, [])
  if (href === undefined) return null
  return (
    <>
      {' · '}
      <a href={href} target="_blank" rel="noopener">
        All results of this check
      </a>
    </>
  )
}
