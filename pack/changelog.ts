/** The section of a release. A changeset is listed once, under the first package that it names. */
export function sectionOf(version: string, changesets: readonly string[]): string {
  const byPackage = Map.groupBy(changesets.map(entryOf), ({ name }) => name)
  const parts = [...byPackage]
    .toSorted(([one], [other]) => one.localeCompare(other))
    .map(([name, entries]) => `### ${name}\n\n${entries.map(({ items }) => items).join('\n')}\n`)
  return [`## ${version}\n`, ...parts].join('\n')
}

/** A changelog with a new section before the others. The text under `Unreleased` becomes its introduction. */
export function withSection(changelog: string, section: string): string {
  return changelog.replace(
    /^(?:## Unreleased\s+([^]*?))?^(?=## )/m,
    (_, introduction: string = '') => `${section.replace(/^(?=### )/m, () => introduction)}\n`,
  )
}

/** Each paragraph of a changeset becomes an item, unless it is a list already. */
function entryOf(changeset: string): { readonly name: string; readonly items: string } {
  const [, name, text] = /^---\s+['"](.+?)['"]:[^]*?^---\s+(\S[^]*)/m.exec(changeset) ?? []
  if (name === undefined || text === undefined) {
    throw new Error(`a changeset needs a package and a text:\n${changeset}`)
  }
  const paragraphs = text.trim().split(/(?:\r?\n){2,}/)
  const items = paragraphs.map((one) =>
    one.startsWith('- ') ? one : `- ${one.replaceAll('\n', '\n  ')}`,
  )
  return { name, items: items.join('\n') }
}
