import type { stage } from './stage.ts'

export const stageZh: typeof stage = {
  verbs: {
    kill: '杀死',
    restart: '重启',
    pause: '暂停',
    resume: '继续运行',
    isolate: '隔离',
    rejoin: '重新接入',
  },
  more: '更多…',
  linkTo: (name) => `到 ${name} 的链路…`,
  heal: '恢复网络',
  healBetween: (names) => `恢复网络，结束 ${names.join('、')} 所在的分区`,
  hint: '点击节点可以制造故障，拖出一条线可以制造网络分区。',
  nobodySeparated: '这条线没有分开任何节点，请把它画在两个节点之间。',
  addNode: '添加节点',
}
