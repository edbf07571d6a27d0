import type { Member } from './declarations.ts'
import { anchorOf, type Guide } from './guides.ts'
import { type DocumentedPackage, pageOf } from './pages.ts'

/** An entry of the search index: a section of a guide, or an export. */
interface Passage {
  /** Relative to the site root. */
  readonly address: string
  readonly title: string
  /** The guide or the entry point. */
  readonly within: string
  readonly text: string
}

/** Builds the search index. */
export function passagesOf(
  packages: readonly DocumentedPackage[],
  guides: readonly Guide[],
): readonly Passage[] {
  const ofGuides = guides.flatMap(({ page, title: within, sections }) =>
    sections.map(({ heading, text }) => ({
      address: `${page}#${anchorOf(heading)}`,
      title: heading,
      within,
      text,
    })),
  )
  const ofExports = packages
    .flatMap(({ modules }) => [...modules])
    .flatMap(([within, { declarations }]) =>
      declarations.map(({ name, signature, comment, members }) => ({
        address: `${pageOf(within)}#${name}`,
        title: name,
        within,
        text: [{ signature, comment }, ...members].flatMap(textsOf).join('\n'),
      })),
    )
  return [...ofGuides, ...ofExports]
}

/** Error codes stand in signatures and `@throws`, and limits in the comments of options. */
function textsOf({ signature, comment }: Pick<Member, 'signature' | 'comment'>): readonly string[] {
  return [signature, ...(comment ? [comment, ...comment.tags] : []).map(({ text }) => text)]
}
