import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Lab } from '@lockstep/sim'
import { expect, onTestFinished, test } from 'vitest'
import { pinStoredSettings } from '../src/stored-settings.ts'

test('a directory keeps the settings that its data depends on, and no others', async () => {
  const parent = await mkdtemp(join(tmpdir(), 'lockstep-settings-'))
  onTestFinished(() => rm(parent, { recursive: true }))
  const lab = { live: { config: {}, storedSettings: ['mode', 'isFenced'] } } as unknown as Lab
  const pin = (config: object) => pinStoredSettings(join(parent, 'new'), lab, config)
  await pin({ mode: 'xa', isFenced: false, timeoutMs: 1 })
  await pin({ mode: 'xa', isFenced: false, timeoutMs: 2 })
  await expect(pin({ mode: 'at', isFenced: true })).rejects.toThrow('mode=xa, isFenced=false')
  await pin({ mode: 'xa', isFenced: false })
})
