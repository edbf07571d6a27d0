import { expect, onTestFinished, test, vi } from 'vitest'
import { checkQuota, shortageOf } from '../../src/node/etcd/memory.ts'

const mebibyte = 1 << 20

test('a quota is refused if a full store cannot run, and has a warning if it may not catch up', () => {
  const container = vi.spyOn(process, 'constrainedMemory').mockReturnValue(300 * mebibyte)
  onTestFinished(() => container.mockRestore())
  expect(shortageOf(100 * mebibyte)).toBeUndefined()
  expect(shortageOf(150 * mebibyte)).toContain('450 MiB')
  expect(() => checkQuota(150 * mebibyte)).not.toThrow()
  expect(() => checkQuota(151 * mebibyte)).toThrow('302 MiB')
})
