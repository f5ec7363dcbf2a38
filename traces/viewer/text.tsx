/** Renders model text safely: as text nodes only, with bounded length and isolated direction. */
import { citationLead, isStepCitation, partToText, type SentencePart } from '../explanation/index.js'
import { escapeControls } from './state/words.js'
import { goTo, type TraceView } from './view.js'

const TEXT_MAX = 2_000

/** Isolates the text's direction, so that it cannot reorder its surroundings. */
export function isolatedText(text: string) {
  const cut = text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text
  return /^[ -~]*$/.test(cut) ? keepSpaces(cut) : <bdi>{keepSpaces(escapeControls(cut))}</bdi>
}

const REPEATED_SPACES = /(?<=\S)( {2,})/

/** A browser collapses repeated spaces, which may be all that tells two values apart. */
export function keepSpaces(text: string) {
  const parts = text.split(REPEATED_SPACES)
  if (parts.length === 1) return text
  return parts.map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <span key={i} class="spaces">
        {part}
      </span>
    ),
  )
}

export function Linked({ view, parts }: { view: TraceView; parts: readonly SentencePart[] }) {
  return (
    <>
      {parts.map((part, i) =>
        isStepCitation(part) ? (
          <StepLink key={i} view={view} step={part.step} lead={citationLead(parts, i)} />
        ) : (
          <span key={i}>{isolatedText(partToText(part))}</span>
        ),
      )}
    </>
  )
}

export function StepLink({ view, step, lead = '@' }: { view: TraceView; step: number; lead?: string }) {
  const words = view.report.steps[step - 1]?.words ?? 'the start'
  const isSelected = view.step.value === step
  return (
    <a
      class={`step-link ${isSelected ? 'here' : ''}`}
      href={`#step=${step}`}
      title={words.slice(0, 200)}
      onClick={(event) => {
        event.preventDefault()
        goTo(view, step)
      }}
    >
      {lead}
      {step}
    </a>
  )
}
