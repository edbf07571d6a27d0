/** For each rule: an unusual right answer, and wrong ones with the result that they must get. */
const rule = (head: string) => (body: string) => `export function ${head} {\n${body}\n}`

const mayPass = rule('mayPass(highest, token)')
const heldUntil = rule('heldUntil(askedAt, answeredAt, ttl)')
const standing = rule('standing(clock, last)')
const toCompensate = rule('toCompensate(steps)')
const onTry = rule('onTry(state)')
const mayRollBack = rule('mayRollBack({ transaction, coordinator }, me)')
const undo = rule('undo(before, after, now)')
const mayVoteFor = rule('mayVoteFor(candidate, votedFor)')
const isUpToDate = rule('isUpToDate(c, own)')
const lastKept = rule('lastKept(agreed, conflict, last)')
const mayCommit = rule('mayCommit(entry, leader, copies)')
const isBetterVote = (key: string, tie: string) =>
  rule('isBetterVote(a, b)')(`const key = (v) => [${key}]
const at = key(a).findIndex((part, i) => part !== key(b)[i])
return at < 0 ? ${tie} : key(a)[at] > key(b)[at]`)
const wholeKey = 'v.epoch, v.zxid.epoch, v.zxid.counter'

export const ruleAnswers = {
  'lock-fence': {
    unusual: mayPass('return Math.max(highest, token) === token'),
    tempting: [mayPass('return token > highest'), 'too-careful'],
    trivial: [mayPass('return true'), 'unsafe'],
    others: [
      [mayPass('return token >= highest - 1'), 'unsafe'],
      [mayPass('return token === highest || token === highest + 1'), 'too-careful'],
    ],
  },
  'lock-lease': {
    unusual: heldUntil('return answeredAt + (ttl - (answeredAt - askedAt) - (ttl * 0.1 + 2))'),
    tempting: [heldUntil('return answeredAt + ttl'), 'unsafe'],
    trivial: [heldUntil('return askedAt'), 'too-careful'],
    others: [
      [heldUntil('return askedAt + ttl - 20'), 'unsafe'],
      [heldUntil('return (askedAt + answeredAt) / 2 + ttl * 0.99'), 'unsafe'],
      [heldUntil('return askedAt + ttl / 2'), 'too-careful'],
    ],
  },
  'ids-clock': {
    unusual: standing("return ['earlier', 'same', 'later'][Math.sign(clock - last) + 1]"),
    tempting: [standing("return clock === last ? 'same' : 'later'"), 'unsafe'],
    trivial: [standing("return 'earlier'"), 'too-careful'],
    others: [
      [standing("return clock >= last ? 'later' : 'earlier'"), 'unsafe'],
      [standing("return clock > last ? 'later' : 'same'"), 'unsafe'],
      [standing("return clock > last ? 'later' : 'earlier'"), 'too-careful'],
    ],
  },
  'tx-saga-undo': {
    unusual: toCompensate(
      "return steps.reverse().flatMap((s) => (s.state[0] === 's' ? [s.name, s.name] : []))",
    ),
    tempting: [
      toCompensate("return steps.filter((s) => s.state === 'succeeded').map((s) => s.name)"),
      'unsafe',
    ],
    trivial: [toCompensate('return []'), 'unsafe'],
    others: [
      [toCompensate('return steps.map((s) => s.name)'), 'too-careful'],
      [
        toCompensate("return steps.filter((s) => s.state === 'started').map((s) => s.name)"),
        'unsafe',
      ],
    ],
  },
  'tx-tcc-try': {
    unusual: onTry("return { none: 'run', cancelled: 'refuse' }[state] ?? 'repeat'"),
    tempting: [
      onTry("return state === 'tried' || state === 'confirmed' ? 'repeat' : 'run'"),
      'unsafe',
    ],
    trivial: [onTry("return 'refuse'"), 'too-careful'],
    others: [
      [onTry("return state === 'cancelled' ? 'refuse' : 'run'"), 'unsafe'],
      [onTry("return state === 'none' ? 'run' : 'refuse'"), 'too-careful'],
      [onTry("return state === 'none' ? 'run' : 'repeat'"), 'unsafe'],
    ],
  },
  'tx-recovery': {
    unusual: mayRollBack(
      'return me.name === coordinator && !new Set(me.running.concat(me.committed)).has(transaction)',
    ),
    tempting: [mayRollBack('return !me.committed.includes(transaction)'), 'unsafe'],
    trivial: [mayRollBack('return false'), 'too-careful'],
    others: [
      [mayRollBack('return ![...me.committed, ...me.running].includes(transaction)'), 'unsafe'],
      [
        mayRollBack('return coordinator === me.name && !me.running.includes(transaction)'),
        'unsafe',
      ],
    ],
  },
  'tx-at-undo': {
    unusual: undo(
      "return now === after || now === before ? 'restore' : before === after ? 'keep' : 'refuse'",
    ),
    tempting: [undo("return 'restore'"), 'unsafe'],
    trivial: [undo("return 'refuse'"), 'too-careful'],
    others: [
      [undo("return now === after ? 'restore' : 'keep'"), 'unsafe'],
      [undo("return now === after ? 'restore' : 'refuse'"), 'too-careful'],
    ],
  },
  'raft-vote': {
    unusual: mayVoteFor('return (votedFor ?? candidate) === candidate'),
    tempting: [mayVoteFor('return true'), 'unsafe'],
    trivial: [mayVoteFor('return false'), 'too-careful'],
    others: [
      [mayVoteFor('return votedFor === undefined'), 'too-careful'],
      [mayVoteFor('return votedFor === undefined || candidate <= votedFor'), 'unsafe'],
    ],
  },
  'raft-up-to-date': {
    unusual: isUpToDate(
      'const key = (log) => (BigInt(log.lastTerm) << 64n) + BigInt(log.lastIndex)\nreturn key(c) >= key(own)',
    ),
    tempting: [isUpToDate('return c.lastIndex >= own.lastIndex'), 'unsafe'],
    trivial: [isUpToDate('return false'), 'too-careful'],
    others: [
      [isUpToDate('return c.lastTerm >= own.lastTerm'), 'unsafe'],
      [
        isUpToDate('return c.lastTerm >= own.lastTerm && c.lastIndex >= own.lastIndex'),
        'too-careful',
      ],
      [isUpToDate('return c.lastTerm > own.lastTerm || c.lastIndex >= own.lastIndex'), 'unsafe'],
    ],
  },
  'raft-truncate': {
    unusual: lastKept('return conflict ? agreed : Math.max(agreed, last)'),
    tempting: [lastKept('return agreed'), 'unsafe'],
    trivial: [lastKept('return last'), 'unsafe'],
    others: [
      [lastKept('return conflict ?? last'), 'unsafe'],
      [lastKept('return conflict ? 0 : last'), 'unsafe'],
    ],
  },
  'raft-commit': {
    unusual: mayCommit(
      'return copies === leader.voters || (2 * copies > leader.voters && entry.term >= leader.term)',
    ),
    tempting: [mayCommit('return copies >= Math.floor(leader.voters / 2) + 1'), 'unsafe'],
    trivial: [mayCommit('return false'), 'too-careful'],
    others: [
      [mayCommit('return entry.term >= leader.term - 1 && copies > leader.voters / 2'), 'unsafe'],
      [mayCommit('return entry.term === leader.term && copies >= leader.voters / 2'), 'unsafe'],
      [mayCommit('return copies === leader.voters'), 'too-careful'],
    ],
  },
  'zab-vote': {
    unusual: isBetterVote(wholeKey, 'a.server < b.server'),
    tempting: [isBetterVote('v.zxid.epoch, v.zxid.counter', 'a.server > b.server'), 'unsafe'],
    trivial: [isBetterVote('', 'false'), 'too-careful'],
    others: [
      [isBetterVote(wholeKey, 'false'), 'too-careful'],
      [isBetterVote('v.epoch, v.zxid.counter', 'a.server > b.server'), 'unsafe'],
    ],
  },
}
