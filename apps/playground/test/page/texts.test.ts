import { afterEach, describe, expect, test } from 'vitest'
import { language, loadPhrases, say, setAreaWords, speak, texts } from '../../src/page/texts.ts'

describe('the texts of the page', () => {
  afterEach(() => speak('en'))

  test('are in the language that was chosen last, though another one arrives later', async () => {
    expect(texts.top.seed).toBe('Seed')
    await speak('zh')
    expect([language(), texts.top.seed]).toEqual(['zh', '种子'])
    await Promise.all([speak('en'), speak('zh'), speak('en')])
    expect([language(), texts.top.seed]).toEqual(['en', 'Seed'])
  })

  test('contain what sessions and areas say, and leave the rest in English', async () => {
    setAreaWords({ phrases: [['{node} became leader', '{node} 成为 Leader']] })
    expect(say('n1 became leader')).toBe('n1 became leader')
    await Promise.all([speak('zh'), loadPhrases()])
    expect(say('n1 became leader')).toBe('n1 成为 Leader')
    expect(say('n1 crashes')).toBe('n1 崩溃')
    expect(say('n1 dreams')).toBe('n1 dreams')
    setAreaWords({ phrases: [] })
    expect(say('n1 became leader')).toBe('n1 became leader')
  })
})
