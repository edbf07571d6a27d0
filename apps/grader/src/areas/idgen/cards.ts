import type { ChallengeCard } from '../../card.ts'

export const idsClock: ChallengeCard = {
  id: 'ids-clock',
  area: 'idgen',
  lessons: ['ids-clock-set-back', 'ids-clock-followed-back'],
  pictures: ['bits', 'chart'],
  goals: [
    { id: 'unique', is: 'safety' },
    { id: 'true-time', is: 'safety', by: ['field truth'] },
    { id: 'flows', is: 'progress' },
  ],
  starter: `
export function standing(clockTick: number, lastTick: number): 'later' | 'same' | 'earlier' {
  return 'later'
}`,
  solution: `
export function standing(clockTick: number, lastTick: number): 'later' | 'same' | 'earlier' {
  if (clockTick > lastTick) return 'later'
  return clockTick === lastTick ? 'same' : 'earlier'
}`,
  words: {
    en: {
      title: 'Snowflake: may the sequence start again?',
      summary: 'Keep ids unique while the clock is set back.',
      task: [
        'A Snowflake id is a tick of the clock, a worker id and a sequence number. Before each id, the generator compares the clock with the tick of its last id.',
        'On `later` it takes the clock’s tick and starts the sequence at 0. On `same` it takes the next number of the last tick. On `earlier` it waits for the clock.',
      ],
      goals: {
        unique: 'No id is issued twice',
        'true-time': 'An id carries the time that the clock shows',
        flows: 'The generator waits only if it must',
      },
      comment: ['Where does the clock stand, compared with the tick of the last id?'],
      hints: [
        'NTP and operators set clocks back. Is a different tick always a new one?',
        'Even one tick back is a tick whose sequence numbers may be used already.',
      ],
      explanation:
        'Only a tick after the last one is certainly unused. Many generators test `clockTick !== lastTick`, and so restart the sequence in a tick that they have already used.',
    },
    zh: {
      title: '雪花算法：序列号可以归零吗？',
      summary: '在时钟回拨时保持 ID 唯一。',
      task: [
        '雪花 ID 由时间刻度、机器 ID 和序列号组成。每次生成 ID 之前，生成器都把时钟与上一个 ID 的刻度作比较。',
        '返回 `later`，它就采用时钟的刻度，序列号从 0 开始；返回 `same`，它就使用上一个刻度的下一个序列号；返回 `earlier`，它就等待时钟。',
      ],
      goals: {
        unique: '没有 ID 被发出两次',
        'true-time': 'ID 中的时间就是时钟显示的时间',
        flows: '生成器只在必要时等待',
      },
      comment: ['与上一个 ID 的刻度相比，时钟现在在哪里？'],
      hints: [
        'NTP 和运维人员都会回拨时钟。不同的刻度一定是新的刻度吗？',
        '即使只回拨一个刻度，那个刻度的序列号也可能已经用过了。',
      ],
      explanation:
        '只有晚于上一个刻度的刻度才肯定没有用过。许多生成器只判断 `clockTick !== lastTick`，于是在用过的刻度里让序列号归零。',
    },
  },
}

/** @public Read by the generator of `src/cards.ts`, which lists easier areas first. */
export const difficulty = 2

export const cards: readonly ChallengeCard[] = [idsClock]
