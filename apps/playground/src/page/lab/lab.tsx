import '../styles/lab.css'
import { type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { createSetting } from '../browser-storage/settings.ts'
import { ConnectionBanner } from '../parts/connection-banner.tsx'
import { Notices } from '../parts/notices.tsx'
import { Splitter } from '../parts/splitter.tsx'
import { Bar } from './bar/bar.tsx'
import { createComparison } from './compare/comparison.ts'
import { extendWhilePlaying } from './extension.ts'
import { createEditor } from './form/editor.ts'
import { words } from './form/words.ts'
import { createLiveSource } from './live/source.ts'
import { LabPlayer } from './player/lab-player.tsx'
import { Results } from './results.tsx'
import { Setup } from './setup.tsx'

/** The view of any run, simulated or live, alone or compared: a bar, the stage with the client at its side, and a player. */
export function Lab(): JSX.Element {
  const app = useApp()
  const { model, view } = app
  const editor = createEditor(model)
  const source = createLiveSource(model)
  const comparison = createComparison(app, editor)
  const [width, setWidth] = createSetting('size.setup', 300)
  extendWhilePlaying(app)
  return (
    <div
      class="lab"
      classList={{ 'with-setup': view.isSetupOpen() }}
      style={{ '--setup': `${width()}px` }}
    >
      <Bar editor={editor} source={source} />
      <ConnectionBanner />
      <Setup editor={editor} source={source} comparison={comparison}>
        <Show when={view.isWide()}>
          <Splitter
            label={words.setup}
            edge="right"
            size={width()}
            min={240}
            max={480}
            resize={setWidth}
          />
        </Show>
      </Setup>
      <Results editor={editor} source={source} comparison={comparison} />
      <LabPlayer />
      <Notices />
    </div>
  )
}
