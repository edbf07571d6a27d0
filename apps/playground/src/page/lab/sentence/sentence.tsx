import type { JSX } from 'solid-js'
import { StepCaption } from '../../pictures/step-caption.tsx'

/** What the last action did, in one sentence. */
export function Sentence(): JSX.Element {
  return <StepCaption />
}
