import { expect, test } from 'vitest'
import { memoryLocks } from '../../src/memory/memory-locks.ts'
import { contend } from './contention.ts'

test('the guarded resource notices workers that each have a lock of their own', async () => {
  await expect(contend('r', memoryLocks, ({ progress }) => progress())).rejects.toThrow('the seats')
})
