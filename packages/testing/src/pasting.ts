import { fc } from '@fast-check/vitest'

const tails = [
  '',
  '。',
  '.',
  ')',
  '）',
  ']',
  '}',
  '>',
  '"',
  '，快来看',
  ' see you',
  '?from=chat',
  '&from=chat',
]

/** What a chat may do to a whole link. */
export const pasting: fc.Arbitrary<(link: string) => string> = fc
  .tuple(fc.constantFrom('#', '%23'), fc.array(fc.constantFrom(...tails), { maxLength: 2 }))
  .map(([hash, added]) =>
    Object.assign((link: string) => link.replace('#', hash) + added.join(''), {
      [fc.toStringMethod]: () => `LINK${hash}FRAGMENT${added.join('')}`,
    }),
  )
