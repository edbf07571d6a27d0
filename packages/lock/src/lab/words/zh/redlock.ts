import type { AreaWords } from '@lockstep/sim'

/** Locks in several Redis servers, and the times that they rest on. */
export const redlock: AreaWords['experiments'] = {
  'lock-redlock': {
    title: 'RedLock：过半的独立 Redis 节点',
    summary: '过半节点同意才算加锁成功，因此允许一个节点崩溃。',
    steps: {
      start: { text: '单个 Redis 是单点。[RedLock|Redlock] 使用多个互不相干的主节点。' },
      lock: { text: '{n1} 同时向三个节点请求。过半节点设置了键，它就持有[锁|lock]。' },
      crash: {
        text: '{r1} 崩溃，它的键随之丢失。',
        ask: '{n1} 还持有锁吗？',
        answer: '{r2} 和 {r3} 上仍有它的键，别人不可能过半。',
        choices: { yes: '是', no: '否' },
      },
      sold: { text: '{n1} 完成售票，向所有节点解锁。' },
      second: { text: '{n2} 从 {r2} 和 {r3} 获得了锁。' },
      end: { text: '虽然 {r1} 仍然宕机，两次售票都成功了。' },
    },
    remember: [
      '加锁需要过半的主节点同意。',
      '任意两个多数派必有交集。',
      '不依赖复制，也就不会因主从切换丢锁。',
    ],
    elsewhere: ['Redisson：`RedissonRedLock`（已弃用）'],
    topics: [{ name: 'RedLock', also: ['红锁', 'Redlock 算法'], step: 'lock', isOnMap: true }],
  },
  'lock-redlock-early': {
    title: 'RedLock：节点重启后丢失了键',
    summary: '节点崩溃后忘记了锁，又立即把它授予别人。',
    steps: {
      start: { text: '{n1} 连不上 {r3}。对 [RedLock|Redlock] 来说，另外两个节点就够了。' },
      lock: { text: '{n1} 通过 {r1} 和 {r2} 获得了[锁|lock]。' },
      crash: { text: '{r2} 崩溃后重启。它的键只保存在内存中。' },
      ask: {
        text: '{n2} 请求同一把锁，它能连上所有节点。',
        ask: '有几个节点会同意？',
        answer: '{r1} 拒绝；{r3} 从未有过这个键，{r2} 已经忘了。',
      },
      second: { text: '{n2} 也获得了锁。{r2} 同时属于两个多数派。' },
      verdict: { text: '请打开延迟重启：{r2} 重启后会先等待一段时间再授予锁。' },
    },
    knobs: { rule: { label: '延迟重启', choices: ['关', '开'] } },
    outcomes: {
      delayed: '在丢失的 key 本应过期之前，{r2} 不授予任何锁。{n2} 凑不齐多数，只能等待。',
    },
    remember: [
      '节点记得住，多数派才能互斥。',
      '丢失数据的重启破坏了这个前提。',
      '要么每次写入都刷盘，要么延迟重启。',
    ],
    elsewhere: ['Redis 文档：RedLock 的崩溃恢复与 fsync'],
    topics: [{ name: 'RedLock 与节点重启' }],
  },
  'lock-redlock-late': {
    title: '延迟重启：RedLock 等旧锁过期',
    summary: '丢失数据的节点等所有旧锁过期后才授予新锁。',
    steps: {
      crash: { text: '{r2} 崩溃，忘记了 {n1} 的键。' },
      ask: {
        text: '{n2} 请求[锁|lock]。{r2} 知道自己丢过数据，因此在 400 ms 内一律拒绝，这是最长的[过期时间|TTL]。',
      },
      sold: { text: '{n1} 不受干扰地完成了售票。' },
      second: { text: '此后 {n2} 才获得锁。' },
    },
    knobs: { rule: { label: '延迟重启', choices: ['关', '开'] } },
    outcomes: {
      'at-once': '{r2} 重启后立即再次授予[锁|lock]。{n2} 凑齐了多数，而 {n1} 仍然持有锁。',
    },
    remember: [
      '节点重启后必须等过最长的过期时间。',
      '那时它忘记的锁都已过期。',
      '如果过半节点同时重启，这段时间内无法加锁。',
    ],
    elsewhere: ['Redis 文档：delayed restarts'],
    topics: [{ name: '延迟重启' }],
  },
  'lock-redlock-clock': {
    title: '时钟漂移：RedLock 依赖时钟',
    summary: '时钟向前跳变，键提前过期。',
    steps: {
      lock: { text: '{n1} 通过 {r1} 和 {r2} 获得[锁|lock]，有效期 400 ms。它连不上 {r3}。' },
      jump: { text: '{r2} 的时钟向前跳了 {knob.jump} ms。Redis 是按墙上时钟让键过期的。' },
      second: { text: '{r2} 和 {r3} 把锁授予了 {n2}，{n1} 毫不知情。' },
      verdict: {
        text: '[RedLock|Redlock] 的规则一条也没有违反，却出现了两个持有者。',
        ask: '有座位被售出两次吗？',
        answer: '{n2} 的 [fencing token] 更大，数据库拒绝了 {n1}。',
        choices: { yes: '是', no: '否' },
      },
    },
    knobs: { jump: { label: '时钟跳变', unit: 'ms' } },
    outcomes: {
      small: '{knob.jump} ms 的跳变不足以让 {r2} 上的 key 过期。{n2} 凑不齐多数，只能等待。',
    },
    remember: [
      'RedLock 假设时钟漂移远小于过期时间。',
      '一个节点的时钟跳变就可能产生两个持有者。',
      'RedLock 要配合 fencing token 使用。',
    ],
    elsewhere: ['Martin Kleppmann：《How to do distributed locking》'],
    topics: [{ name: '时钟漂移', also: ['时钟跳变', '时钟跳跃'], step: 'jump' }],
  },
}
