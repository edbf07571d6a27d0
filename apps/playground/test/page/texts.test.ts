import { afterEach, describe, expect, test } from 'vitest'
import {
  language,
  loadPhrases,
  translate,
  setAreaWords,
  switchLanguage,
  texts,
} from '../../src/page/texts.ts'

describe('the texts of the page', () => {
  afterEach(() => switchLanguage('en'))

  test('are in the language that was chosen last, though another one arrives later', async () => {
    expect(texts.top.seed).toBe('Seed')
    await switchLanguage('zh')
    expect([language(), texts.top.seed]).toEqual(['zh', '种子'])
    await Promise.all([switchLanguage('en'), switchLanguage('zh'), switchLanguage('en')])
    expect([language(), texts.top.seed]).toEqual(['en', 'Seed'])
  })

  test('contain what sessions and areas say, and leave the rest in English', async () => {
    setAreaWords({ phrases: [['{node} became leader', '{node} 成为 Leader']] })
    expect(translate('n1 became leader')).toBe('n1 became leader')
    await Promise.all([switchLanguage('zh'), loadPhrases()])
    expect(translate('n1 became leader')).toBe('n1 成为 Leader')
    expect(translate('n1 crashes')).toBe('n1 崩溃')
    expect(translate('n1 dreams')).toBe('n1 dreams')
    setAreaWords({ phrases: [] })
    expect(translate('n1 became leader')).toBe('n1 became leader')
  })
})
