/** Every setting of a scenario, with the function that changes it. */
import { withField } from '../lab/knob.ts'
import type { Lab } from '../lab/lab.ts'
import { mixOf, withLoad } from '../load.ts'
import type { Load, Scenario } from '../scenario.ts'
import { clientsMax, nodesMax } from '../scenario-parse.ts'
import { isProfile, isScripted, writeOut } from '../write-out.ts'
import { declaredFields, designFields, presetFields } from './declared-fields.ts'
import { withFault, withOneFinalRead } from './edits.ts'
import { count, duration, type Field, pathField, share } from './field.ts'
import { configLimits, type Limits } from './schema-limits.ts'
import type { Section } from './setting.ts'
import { siteFields } from './site-fields.ts'

/** The settings that every lab has, with their English labels. */
const common: readonly (readonly [path: string, Section, label: string, Limits])[] = [
  ['nodes', 'servers', 'Nodes', count(1, nodesMax)],
  ['load.clients', 'load', 'Clients', count(1, clientsMax)],
  ['load.thinkMs', 'load', 'Pause between requests', duration(1)],
  ['load.perSecond', 'load', 'Arrivals per second', { type: 'number', min: 0.1, max: 100_000 }],
  ['load.burst', 'load', 'Arrivals at the same instant', count(1, clientsMax)],
  ['pooled', 'load', 'Arrivals wait for a free client', { type: 'boolean' }],
  ['load.fromMs', 'more', 'Start of the load', duration(0)],
  ['work.clients', 'load', 'Clients of the drawn work', count(1, clientsMax)],
  ['work.operations', 'load', 'Drawn operations', count(0, 100_000)],
  ['work.thinkMs', 'load', 'Mean time between them', duration(0)],
  ['healMs', 'load', 'Duration', duration(1)],
  ['work.timeoutMs', 'more', 'Timeout of an operation', duration(1)],
  ['net.delayMinMs', 'network', 'Delay, one way', duration(0)],
  ['net.delaySpreadMs', 'network', 'Jitter', duration(0)],
  ['net.loss', 'network', 'Lost messages', share],
  ['disk.syncMinMs', 'network', 'Disk sync', duration(0)],
  ['disk.syncSpreadMs', 'more', 'Jitter of a disk sync', duration(0)],
  ['net.duplicate', 'more', 'Duplicated messages', share],
  ['net.tailShare', 'more', 'Slow messages', share],
  ['net.tailMs', 'more', 'Extra delay of a slow message', duration(0)],
  ['net.fifo', 'more', 'Links keep their order', { type: 'boolean' }],
  [
    'net.hangUps',
    'more',
    'A crash closes connections, unless it says otherwise',
    { type: 'boolean' },
  ],
  ['clocks.skewMs', 'more', 'Clock skew', duration(0)],
  ['clocks.drift', 'more', 'Clock drift', { type: 'number', min: 0, max: 0.5 }],
  ['seed', 'run', 'Seed', count(0, 0xffff_ffff)],
]

/** The fields of a scenario: those that its lab declares first, in their order, and then all others. */
export function fieldsOf(lab: Lab, scenario: Scenario): readonly Field[] {
  const resolved = writeOut(lab, scenario)
  const given = { ...resolved, work: scenario.work }
  const plain = [
    ...common.flatMap(([path, section, label, limits]) => {
      const field = { ...pathField(path, given, limits), section, label }
      if (path === 'nodes') return [{ ...field, values: [3, 5, 7] }]
      if (path in otherLoop && scenario.load !== undefined) return [loopField(field)]
      if (path === 'load.burst' && scenario.load?.perSecond === undefined) return []
      if (path === 'pooled') return scenario.load ? [poolField(lab, field, scenario)] : []
      return field.value === null ? [] : [path === 'healMs' ? durationField(field) : field]
    }),
    ...parameterFields(lab, scenario),
    ...siteFields(lab, resolved),
    ...faultFields(lab, scenario),
  ]
  const configured = Array.from(configLimits(lab.schemas.config, lab.config), ([key, limits]) => ({
    ...pathField(`config.${key}`, resolved, limits),
    ...(!(key in lab.config) && { isOptional: true }),
    name: plain.some(({ name }) => name === key) ? `config.${key}` : key,
  }))
  const all = [...plain, ...configured]
  const declared = declaredFields(lab, all, resolved)
  const others = all.filter(({ name }) => !declared.some((one) => one.name === name))
  // A lab that declares nothing has few settings, so all are shown.
  const isShown = (field: Field): boolean =>
    lab.form?.settings === undefined && configured.includes(field)
  const rest = others.map((field) =>
    isShown(field) ? { ...field, section: 'settings' as const } : field,
  )
  const isCommon = ({ label, section }: Field): boolean =>
    label !== undefined && section !== 'sites'
  return [
    ...presetFields(lab, resolved),
    ...designFields(lab, resolved),
    ...rest.filter(isCommon),
    ...declared,
    ...rest.filter((field) => !isCommon(field)),
  ]
}

const otherLoop: Readonly<Record<string, string>> = {
  'load.thinkMs': 'perSecond',
  'load.perSecond': 'thinkMs',
}

/** Setting the pause or the rate also chooses between a closed and an open loop. */
function loopField(field: Field): Field {
  const other = [otherLoop[field.name] ?? '']
  return {
    ...field,
    applies: field.value !== null,
    set: (scenario, value) =>
      withLoad(scenario, withField(field.set(scenario, value).load, other, undefined) as Load),
  }
}

function poolField({ form }: Lab, field: Field, { pooled = true, load }: Scenario): Field {
  return {
    ...field,
    value: pooled,
    applies: load?.perSecond !== undefined && form?.overlaps === true,
  }
}

function durationField(field: Field): Field {
  return { ...field, set: (scenario, value) => withOneFinalRead(field.set(scenario, value)) }
}

/** The lab's own parameters of a load, and of drawn work. */
function parameterFields(lab: Lab, { load, work }: Scenario): readonly Field[] {
  const fields = (prefix: string, path: string, values: object): Field[] =>
    Object.entries(values).map(([name, value]: [string, number]) => ({
      ...pathField(
        `${path}.${name}`,
        {},
        name.endsWith('Share') ? share : { type: 'number', min: 0 },
      ),
      name: `${prefix}.${name}`,
      value,
    }))
  const knobs = Object.entries(lab.knobs).map(([name, value]) => [
    name,
    Object(work)[name] ?? value,
  ])
  return [
    ...(load === undefined ? [] : fields('load', 'load.mix', { ...mixOf(lab), ...load.mix })),
    ...(isScripted(work) ? [] : fields('work', 'work', Object.fromEntries(knobs))),
  ]
}

/** A long list is drawn, and nobody varies one of its faults. */
const variedFaultsMax = 20

function faultFields(lab: Lab, scenario: Scenario): readonly Field[] {
  if (isProfile(scenario.faults) || scenario.faults.length > variedFaultsMax) return []
  return scenario.faults.flatMap((listed, index) =>
    (['at', 'for', 'by'] as const)
      .filter((key) => key in listed)
      .map((key) => ({
        ...pathField(`faults.${index}.${key}`, scenario, duration(0)),
        section: 'faults' as const,
        set: (edited, value) => {
          const old = isProfile(edited.faults) ? undefined : edited.faults[index]
          return withFault(lab, edited, { index, fault: old && { ...old, [key]: value } })
        },
      })),
  )
}
