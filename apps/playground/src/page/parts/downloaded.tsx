import { ErrorBoundary, type JSX, Suspense } from 'solid-js'
import { texts } from '../texts.ts'

/** A part of the page that is downloaded when it is first shown. */
export function Downloaded(props: { children: JSX.Element }): JSX.Element {
  return (
    <ErrorBoundary
      fallback={
        <p class="centre-state" role="alert">
          {texts.challenge.notDownloaded}
        </p>
      }
    >
      <Suspense fallback={<p class="centre-state">{texts.loading}</p>}>{props.children}</Suspense>
    </ErrorBoundary>
  )
}
