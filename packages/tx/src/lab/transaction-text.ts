import { parseBranch } from '../transaction-id.ts'

/** The short name of a transaction or of a part of it: `n1 #5`. */
export function shortName(name: string): string {
  const id = idOf(name)
  return id === undefined ? name : `${id.coordinator} #${id.number}`
}

/** The number that gives a transaction its colour. Neighbours on one node and on others differ. */
export function colourOf(name: string): number {
  const id = idOf(name)
  if (id === undefined) return 0
  return 1 + id.number * 4 + (Number(/\d+/.exec(id.coordinator)?.[0] ?? 0) % 4)
}

function idOf(name: string): { readonly coordinator: string; readonly number: number } | undefined {
  // The name of a part has the name of its bank at the end.
  return (parseBranch(name) ?? parseBranch(`${name}/`))?.id
}
