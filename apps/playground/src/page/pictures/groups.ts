/** Restricts the pictures of a composed lab to its groups. */
import type { GroupOutline, PictureKind } from '@lockstep/sim'
import type { PictureSetup } from './picture-input.ts'

/** The setup of an opened group's picture. The lanes also have its callers, or a database would get no message. */
export function withinGroup(
  setup: PictureSetup,
  group: GroupOutline,
  kind: PictureKind,
): PictureSetup {
  const { name, members } = group
  const others = kind === 'lanes' ? (setup.run.header.system?.groups ?? []) : []
  const callers = others.flatMap((one) =>
    one !== group && one.calls?.includes(name) ? one.members : [],
  )
  return { ...setup, group, cast: [...callers, ...members], logs: members }
}

/** The tabs of an opened group. */
export function picturesOf({ pictures = [] }: GroupOutline): readonly PictureKind[] {
  const own = pictures.filter((kind) => kind !== 'system')
  return own.length > 0 ? own : ['ring']
}

/** One setup for each table of logs. The indexes of two groups have nothing to do with each other. */
export function logSetupsOf<Setup extends PictureSetup>(setup: Setup): readonly Setup[] {
  const { run } = setup
  const groups = run.header.system?.groups
  if (groups === undefined) return [setup]
  return groups.flatMap((group) => {
    const logs = group.members.filter(
      (id) =>
        setup.logs?.includes(id) !== false &&
        run.summaries.all.get(id)?.values[0]?.log !== undefined,
    )
    return logs.length === 0 ? [] : [{ ...setup, group, logs }]
  })
}

/** What the epochs in a picture are called. */
export function epochWordOf({ run, group }: PictureSetup): string {
  return group?.epoch ?? run.header.epoch
}
