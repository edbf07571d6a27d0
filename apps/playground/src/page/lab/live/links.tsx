import { isLoopback } from '@lockstep/host/loopback'
import { For, type JSX, Show } from 'solid-js'
import type { LinkRight } from '../../../session/live-protocol.ts'
import { homeAddress, writeAddress } from '../../app/address.ts'
import { copyText } from '../../app/clipboard.ts'
import { useApp } from '../../app/context.ts'
import type { ShownSession } from '../../app/live/shown-session.ts'
import { IconButton } from '../../parts/icon-button.tsx'
import { Copy } from '../../parts/icons.tsx'
import { attempt } from './attempt.ts'
import { liveTexts } from '../../app/live/texts.ts'

/** The owner's links for others: one to watch, and one to act. */
export function Links(props: { session: ShownSession }): JSX.Element {
  const keys = () => props.session.latest('links')?.keys ?? {}
  const base = (): URL => baseOf(props.session.latest('attached')?.origins ?? [])
  const urlOf = (key: string | undefined): string | undefined => {
    const live = props.session.latest('attached')?.run
    return key && writeAddress(base(), { ...homeAddress, live, key }).href
  }
  const advice = (): string => {
    const [proxy] = props.session.latest('attached')?.proxies ?? []
    return proxy === undefined ? liveTexts.localOnly : liveTexts.behindProxy(proxy)
  }
  return (
    <div class="live-links">
      <h2>{liveTexts.share}</h2>
      <For each={['watch', 'act'] as const}>
        {(right) => <LinkRow right={right} url={urlOf(keys()[right])} />}
      </For>
      <Show when={Object.keys(keys()).length > 0 && isLoopback(base().hostname)}>
        <p class="meta">{advice()}</p>
      </Show>
    </div>
  )
}

/** The address of the page for others. The owner may have opened it under a name that means 'this machine'. */
function baseOf(origins: readonly string[]): URL {
  const isLocal = isLoopback(location.hostname) || ['0.0.0.0', '[::]'].includes(location.hostname)
  return new URL(location.pathname, (isLocal ? origins[0] : undefined) ?? location.origin)
}

function LinkRow(props: { right: LinkRight; url: string | undefined }): JSX.Element {
  const { model } = useApp()
  const { right } = props
  let field!: HTMLInputElement
  /** If copying fails, the link is selected. */
  const copy = async (url: string): Promise<void> => {
    field.select()
    if (await copyText(url)) model.notices.show(liveTexts.copied)
    else model.notices.show(liveTexts.copyFailed)
  }
  return (
    <div role="group" aria-label={liveTexts.links[right]}>
      <div class="row">
        <span>{liveTexts.links[right]}</span>
        <span class="spring" />
        <button
          type="button"
          class="button"
          data-testid={`link-${right}`}
          onClick={() =>
            attempt(model, { type: 'link', right, do: props.url ? 'withdraw' : 'issue' })
          }
        >
          {props.url ? liveTexts.withdraw : liveTexts.issue}
        </button>
      </div>
      <Show when={props.url}>
        {(url) => (
          <div class="live-field">
            <input
              ref={(element) => {
                field = element
              }}
              readonly
              aria-label={liveTexts.links[right]}
              data-testid={`url-${right}`}
              value={url()}
              onFocus={(event) => event.currentTarget.select()}
            />
            <IconButton label={liveTexts.copy} onClick={() => void copy(url())}>
              <Copy size={14} />
            </IconButton>
          </div>
        )}
      </Show>
    </div>
  )
}
