import { expect, test } from 'vitest'
import { formOf } from '../../src/mvc/form.ts'
import type { WebRequest } from '../../src/mvc/web-request.ts'

test("a form's field keeps a byte order mark at its start", async () => {
  const fields = { '\ufeff名': '\ufeff值' }
  const request: Pick<WebRequest, 'headers' | 'text'> = {
    headers: { 'content-type': 'application/x-www-form-urlencoded' },
    text: () => Promise.resolve(new URLSearchParams(fields).toString()),
  }
  expect(await formOf(request as WebRequest)).toEqual(fields)
})
