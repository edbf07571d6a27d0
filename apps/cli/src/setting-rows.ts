import type { Setting } from '@lockstep/sim'

/** A table of settings, with their values and limits. */
export function settingRows(settings: readonly Setting[]): string[][] {
  return [
    ['setting', 'value', 'takes', 'meaning'],
    ...settings.map((one) => [one.name, String(one.value ?? '-'), limitsOf(one), one.label ?? '']),
  ]
}

function limitsOf({ type, min, max, isInteger, choices = [] }: Setting): string {
  if (type === 'text') return 'any text'
  if (type === 'boolean') return 'true, false'
  if (type === 'choice') return choices.join(', ')
  return [
    isInteger === true ? 'an integer' : 'a number',
    ...(min === undefined ? [] : [`from ${min}`]),
    ...(max === undefined ? [] : [`up to ${max}`]),
  ].join(' ')
}
