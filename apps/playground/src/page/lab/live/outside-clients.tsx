import { Index, type JSX, Show } from 'solid-js'
import type { OutsideClientCard } from '../../../session/protocol.ts'
import { copyText } from '../../app/clipboard.ts'
import { useApp } from '../../app/context.ts'
import { IconButton } from '../../parts/icon-button.tsx'
import { Copy } from '../../parts/icons.tsx'
import { texts } from '../../texts.ts'

/** The live cluster's gateway endpoints, and the activity of external clients. */
export function OutsideClients(): JSX.Element {
  const { model } = useApp()
  return (
    <Show when={model.recording.gateway()}>
      {(gateway) => (
        <section class="outside panel-part" aria-label={texts.outside.title(gateway().protocol)}>
          <div class="part-head">
            <h2>{texts.outside.title(gateway().protocol)}</h2>
            <span class="meta">{texts.outside.connected(gateway().connected)}</span>
          </div>
          <div class="part-body">
            <div class="outside-command">
              <code data-testid="gateway-command">
                {/* A line breaks between two addresses, and not within one. */}
                <Index each={gateway().command.split(/(?<=[, ])/)}>
                  {(part) => <span>{part()}</span>}
                </Index>
              </code>
              <CopyButton text={gateway().command} />
            </div>
            <Show when={gateway().clients.length === 0}>
              <p class="empty">{texts.outside.empty}</p>
            </Show>
            <ul data-testid="outside-clients">
              <Index each={gateway().clients}>{(client) => <Client client={client()} />}</Index>
            </ul>
          </div>
        </section>
      )}
    </Show>
  )
}

function CopyButton(props: { text: string }): JSX.Element {
  const { notices } = useApp().model
  const copy = async (): Promise<void> => {
    if (await copyText(props.text)) notices.show(texts.outside.copied)
    else notices.show(texts.outside.copyFailed, 'error')
  }
  return (
    <IconButton label={texts.outside.copy} onClick={() => void copy()}>
      <Copy size={16} />
    </IconButton>
  )
}

function Client(props: { client: OutsideClientCard }): JSX.Element {
  const { player } = useApp().model
  const showMoment = (at: number): void => {
    player.pause()
    player.seek(at)
  }
  return (
    <li class="outside-client" data-connected={props.client.isConnected}>
      <h3>
        <code>{props.client.address}</code>
        <span class="meta">
          {(props.client.isConnected ? texts.outside.at : texts.outside.left)(props.client.node)}
        </span>
      </h3>
      <dl class="facts">
        <ListFact name={texts.outside.sessions} all={props.client.sessions} />
        <ListFact name={texts.outside.watches} all={props.client.watches} />
        <dt>{texts.outside.requests}</dt>
        <dd>{props.client.asked}</dd>
      </dl>
      <ol class="operations">
        <Index each={props.client.requests}>
          {(request) => (
            <li>
              <button
                type="button"
                title={texts.outside.showMoment}
                onClick={() => showMoment(request().at)}
              >
                <code>{request().text}</code>
                <span>{request().outcome ?? texts.console.pending}</span>
              </button>
            </li>
          )}
        </Index>
      </ol>
    </li>
  )
}

function ListFact(props: { name: string; all: readonly string[] }): JSX.Element {
  return (
    <Show when={props.all.length > 0}>
      <dt>{props.name}</dt>
      <dd>
        <code>{props.all.join(', ')}</code>
      </dd>
    </Show>
  )
}
