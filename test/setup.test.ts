import { expect, test } from 'vitest'

test('a regular expression in an expected object is matched against the text', () => {
  expect(new Error('the disk is full')).toMatchObject({ message: /disk/ })
  expect(new Error('the disk is full')).not.toMatchObject({ message: /network/ })
  expect({ message: 7 }).not.toMatchObject({ message: /7/ })
})
