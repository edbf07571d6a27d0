import type { Bilingual } from '../../card.ts'

/** Explanations, keyed by the first field in which two votes differ. */
export const whyVote = {
  epoch: {
    en: 'The server with the higher epoch must win whatever the zxids are, because the newer epoch may have discarded the other one’s last transactions',
    zh: '无论 zxid 如何，epoch 更大的服务器都必须获胜，因为新的 epoch 可能已经丢弃了另一台服务器最后的事务',
  },
  zxidEpoch: {
    en: 'The counter of a zxid starts again in every epoch, so the zxid with the higher epoch must win whatever the counters are',
    zh: 'zxid 的计数器在每个 epoch 都从头开始，所以无论计数器大小，epoch 更大的 zxid 都必须获胜',
  },
  counter: {
    en: 'Within one epoch the higher counter must win, because the other server may lack a committed transaction',
    zh: '在同一个 epoch 内，计数器更大的必须获胜，因为另一台服务器可能缺少已提交的事务',
  },
  server: {
    en: 'Among equal histories one fixed order of the names must decide, or the servers never settle on one vote',
    zh: '历史相同时必须按名字的某个固定顺序决出胜负，否则各服务器的选票永远无法统一',
  },
  nothing: {
    en: 'A vote is not better than itself, or servers keep switching to the vote that they already have',
    zh: '一张选票不能优于它自己，否则服务器会不停地改投自己已经投出的那张票',
  },
} as const satisfies Record<string, Bilingual>
