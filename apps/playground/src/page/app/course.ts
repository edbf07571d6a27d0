/** The course: the core lessons by chapter. All other lessons are optional. */

/** A chapter. Its title is `texts.course.chapters[id]`. */
export interface Chapter {
  readonly id: ChapterId
  /** The catalogue groups that supply this chapter's optional lessons. */
  readonly groups: readonly string[]
  readonly lessons: readonly string[]
}

export type ChapterId =
  | 'principles'
  | 'creational'
  | 'structural'
  | 'behavioral'
  | 'spring'
  | 'mybatis'
  | 'ids'
  | 'transactions'
  | 'zab'
  | 'raft'
  | 'locks'
  | 'shop'

export const chapters: readonly Chapter[] = [
  {
    id: 'principles',
    groups: ['patterns.principles'],
    lessons: [
      'pattern-open-closed',
      'pattern-dependency-inversion',
      'pattern-single-responsibility',
      'pattern-interface-segregation',
      'pattern-law-of-demeter',
      'pattern-liskov-substitution',
      'pattern-composite-reuse',
    ],
  },
  {
    id: 'creational',
    groups: ['patterns.creational'],
    lessons: [
      'pattern-simple-factory',
      'pattern-abstract-factory',
      'pattern-singleton-lazy',
      'pattern-singleton-double-checked',
      'pattern-singleton-holder',
      'pattern-singleton-attacks',
      'pattern-prototype-clones',
      'pattern-builder',
    ],
  },
  {
    id: 'structural',
    groups: ['patterns.structural'],
    lessons: [
      'pattern-proxy',
      'pattern-proxy-subclass',
      'pattern-facade',
      'pattern-decorator',
      'pattern-flyweight',
      'pattern-composite',
      'pattern-adapter',
      'pattern-bridge',
      'pattern-delegate',
    ],
  },
  {
    id: 'behavioral',
    groups: ['patterns.behavioral'],
    lessons: [
      'pattern-template-method',
      'pattern-strategy',
      'pattern-chain-of-responsibility',
      'pattern-iterator',
      'pattern-command',
      'pattern-state',
      'pattern-memento',
      'pattern-mediator',
      'pattern-interpreter',
      'pattern-observer',
      'pattern-visitor',
    ],
  },
  {
    id: 'spring',
    groups: ['framework.framework'],
    lessons: [
      'framework-scopes',
      'framework-register',
      'framework-bean-life',
      'framework-post-construct',
      'framework-refresh',
      'framework-get-bean',
      'framework-auto-proxy',
      'framework-proxied-call',
      'framework-init-strategies',
      'framework-dispatch',
      'framework-transactional',
      'framework-factory-and-context',
      'framework-lazy-beans',
      'framework-container-patterns',
      'framework-request-patterns',
      'framework-spring-boot',
    ],
  },
  {
    id: 'mybatis',
    groups: [],
    lessons: ['framework-two-caches', 'framework-redis-cache'],
  },
  {
    id: 'ids',
    groups: ['idgen'],
    lessons: [
      'ids-random-keys-in-an-index',
      'ids-database-sequence',
      'ids-redis-loses-increments',
      'ids-snowflake',
      'ids-clock-set-back',
      'ids-leaf-segments',
    ],
  },
  {
    id: 'transactions',
    groups: ['tx'],
    lessons: [
      'tx-two-phase-commit',
      'tx-blocked',
      'tx-seata-xa',
      'tx-at',
      'tx-tcc',
      'tx-saga-forward',
      'tx-saga-backward',
      'tx-outbox',
    ],
  },
  {
    id: 'zab',
    groups: ['zab', 'zk'],
    lessons: [
      'zab-zxid',
      'zab-crash-in-broadcast',
      'zab-away',
      'zab-surplus-and-gap',
      'zab-broadcast',
      'zab-cap',
      'zk-stale-read',
      'zab-paused-leader',
    ],
  },
  {
    id: 'raft',
    groups: ['raft'],
    lessons: [
      'raft-election',
      'raft-log-replication',
      'raft-election-restriction',
      'raft-log-conflict',
      'raft-snapshot',
      'raft-commit-apply',
      'raft-read-index',
    ],
  },
  {
    id: 'locks',
    groups: ['lock'],
    lessons: [
      'lock-set-nx-px',
      'lock-pause',
      'lock-failover',
      'lock-redlock',
      'lock-redlock-clock',
      'lock-zookeeper',
    ],
  },
  {
    id: 'shop',
    groups: ['shop'],
    lessons: [
      'shop-oversold',
      'shop-lock',
      'shop-lock-lost',
      'shop-fence',
      'shop-transaction',
      'shop-replicated-log',
    ],
  },
]

export const coreLessons: readonly string[] = chapters.flatMap(({ lessons }) => lessons)

/**
 * The target of 'Continue': the first unfinished core lesson after the last finished one, wrapping around.
 * `undefined` once the course is complete.
 */
export function nextLesson(finished: ReadonlySet<string>): string | undefined {
  const last = [...finished].findLast((id) => coreLessons.includes(id))
  const later = coreLessons.slice(coreLessons.indexOf(last ?? '') + 1)
  return [...later, ...coreLessons].find((id) => !finished.has(id))
}
