import { expect, it } from 'vitest'
import { ContactTracker } from '../../src/core/contact.ts'

it('an answer counts neither in a later term, nor once the follower is awaited anew', () => {
  const contact = new ContactTracker({ id: 'n1', elapsed: () => 10 }, 100)
  const heard = () => ['n2', 'n3'].filter((id) => contact.isActive(id))
  for (const id of ['n2', 'n3']) contact.onResponse(id)
  contact.track('n2')
  expect(heard()).toEqual(['n3'])
  contact.lead()
  expect(heard()).toEqual([])
})
