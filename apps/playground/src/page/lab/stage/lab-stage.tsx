import type { JSX } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { kindsOf, labPictures, setupOf } from '../../pictures/picture-input.ts'
import { Picture } from '../../pictures/picture.tsx'
import type { Run } from '../../run/run.ts'

/** The lab's one picture, which fills the stage. */
export function LabStage(props: { run: Run }): JSX.Element {
  const { model } = useApp()
  // `model.run` signals new rows, although the run stays the same object.
  const run = (): Run => model.run() ?? props.run
  return (
    <Picture
      kind={labPictures(run(), kindsOf(run()))[0] ?? 'ring'}
      setup={setupOf(run(), {}, 0, model.recording.judged()?.verdicts ?? [])}
      isMain
      open={undefined}
    />
  )
}
