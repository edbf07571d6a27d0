import type { JSX } from 'solid-js'
import { useApp } from '../app/context.ts'
import type { Region } from './grouping.ts'
import { type ButtonProps, onKeyDown, openMenu } from './overlay-keys.ts'
import type { Target } from './pick.ts'

/** A site has no inspector, so Enter opens its actions too. */
export function RegionButton(props: ButtonProps & { region: Region }): JSX.Element {
  const { model } = useApp()
  const target = (): Target => ({ kind: 'region', region: props.region })
  const label = (): string => {
    const run = model.run()
    const tip = run && props.region.describe(run, model.player.shown().row)
    return tip === undefined ? '' : [tip.heading, ...tip.lines].join(', ')
  }
  const style = (): JSX.CSSProperties => {
    const { x, y, width, height } = props.region.label
    return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }
  }
  return (
    <li>
      <button
        type="button"
        class="region"
        data-site={props.region.of === 'site' ? props.region.id : undefined}
        aria-label={label()}
        aria-haspopup="menu"
        tabindex={props.tabbable ? 0 : -1}
        style={style()}
        onFocus={props.focused}
        onKeyDown={(event) => onKeyDown(event, props, target())}
        onClick={(event) => {
          if (event.detail === 0) openMenu(event, props, target())
        }}
      />
    </li>
  )
}
