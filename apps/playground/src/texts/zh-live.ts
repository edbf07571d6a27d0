import type { live } from './live.ts'

function minutes(ms: number): string {
  return ms < 60_000 ? `${Math.ceil(ms / 1000)} 秒` : `${Math.round(ms / 60_000)} 分钟`
}

/** The Chinese twin of `live.ts`. */
export const liveZh: typeof live = {
  title: '真实运行',
  viewers: (count) => `${count} 位观众`,
  rights: {
    own: '你是主持人。',
    act: '你可以注入故障，也可以作为客户端发送操作。',
    watch: '你正在观看。这个链接不能改变运行。',
  },
  lingers: (ms) => `最后一位观众离开 ${minutes(ms)}后，运行自动结束。`,
  moment: (us) => `${(us / 1e6).toFixed(1)} 秒`,
  since: (at) => `本页面保留了从 ${at}起的事件。`,
  starting: (names) => `正在启动操作系统进程，等待 ${names.join('、')}……`,
  source: {
    title: '运行的内容',
    change: '如需修改，请切换到“模拟”。',
  },
  end: '结束运行',
  confirmEnd: (count) => `确认为全部 ${count} 位观众结束`,
  name: '你的名字',
  rename: '设置',
  known: (name) => `其他人看到的你是“${name}”。`,
  share: '分享链接',
  links: { watch: '观看', act: '操作' },
  issue: '生成链接',
  withdraw: '撤回',
  copy: '复制链接',
  copied: '已复制链接。',
  copyFailed: '浏览器拒绝复制。链接已选中，请自行复制。',
  localOnly: '这些链接只在本机有效。用于课堂时，请用“lockstep play --host 0.0.0.0”启动服务器。',
  behindProxy: (host) =>
    `这些链接只在本机有效。要得到别人能用的链接，请通过 ${host} 打开页面，并带上同样的 #secret=…。`,
  actions: '谁做了什么',
  noActions: '还没有人操作。',
  earlier: '显示更早的操作',
  showMoment: '暂停在这一时刻',
  runs: {
    title: '真实运行',
    age: (ms) => `${minutes(ms)}前启动`,
    endsIn: (ms) => `无人观看，${minutes(ms)}后结束`,
  },
}
