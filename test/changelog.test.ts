import { expect, test } from 'vitest'
import { sectionOf, withSection } from '../pack/changelog.ts'
import { read } from './sources.ts'

test('a release lists each changeset once, by package, before the earlier releases', () => {
  const section = sectionOf('1.1.0', [
    "---\n'b': minor\n'a': patch\n---\n\nCosts $& less,\nand more.\n\nAnother.\n",
    '---\n"a": patch\n---\n\n- One.\n- Two.\n',
  ])
  expect(withSection('# Log\n\n## 1.0.0\n', section)).toBe(
    '# Log\n\n## 1.1.0\n\n### a\n\n- One.\n- Two.\n\n### b\n\n- Costs $& less,\n  and more.\n- Another.\n\n## 1.0.0\n',
  )
})

test('the text under Unreleased introduces the release', () => {
  const changelog = '# Log\n\n## Unreleased\n\nCosts $& less.\n\n## 1.0.0\n'
  expect(withSection(changelog, '## 1.1.0\n\n### a\n')).toBe(
    '# Log\n\n## 1.1.0\n\nCosts $& less.\n\n### a\n\n## 1.0.0\n',
  )
})

test('every waiting changeset has a package and a text', () => {
  const waiting = read('.changeset/*.md').map(({ source }) => source)
  expect(() => sectionOf('1.0.0', waiting)).not.toThrow()
  for (const wrong of ['---\n---\n\nText.', "---\n'a': patch\n---\n"]) {
    expect(() => sectionOf('1.0.0', [wrong])).toThrow('needs a package and a text')
  }
})
