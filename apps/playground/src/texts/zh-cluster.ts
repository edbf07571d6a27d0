import type { cluster } from './cluster.ts'

export const clusterZh: typeof cluster = {
  members: {
    add: (id) => `加入 ${id}`,
    adding: (id) => `正在加入 ${id}…`,
    removing: (id) => `正在移除 ${id}…`,
    addHint: (id) => `启动 ${id}，并把它加入集群。`,
    full: '节点数已达上限',
    fullHint: '页面上的真实集群不能再增加节点。请先移除一个。',
    admit: (id) => `完成 ${id} 的加入`,
    remove: (id) => `移除 ${id}`,
    wait: ({ do: what, node }) =>
      `一次只能进行一项变更：正在${what === 'add' ? '加入' : '移除'} ${node}。`,
  },
  holding: {
    hold: (from, to) => `扣留 ${from} → ${to} 的消息`,
    release: (from, to) => `放行 ${from} → ${to} 的消息`,
    waiting: (n) => `扣留 ${n} 条`,
    span: (links) =>
      links.length <= 2 ? `扣留 ${links.join('、')}` : `扣留 ${links.length} 条链路的消息`,
  },
}
