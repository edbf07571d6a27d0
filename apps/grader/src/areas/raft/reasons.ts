import type { Bilingual } from '../../card.ts'

export function whyVote([candidate, votedFor]: readonly [string, string | undefined]): Bilingual {
  if (votedFor === undefined) {
    return {
      en: 'This node has not voted in this term, and no candidate can win if such nodes refuse',
      zh: '本节点在这个任期还没有投过票；如果这样的节点也拒绝投票，就没有 Candidate 能当选',
    }
  }
  return votedFor === candidate
    ? {
        en: `${candidate} has this vote already, and needs the same answer again if the first one was lost`,
        zh: `这张票本来就投给了 ${candidate}；如果第一个响应丢了，它需要再次得到同样的响应`,
      }
    : {
        en: `This node has voted for ${votedFor}, so a second vote lets both ${votedFor} and ${candidate} win this term`,
        zh: `本节点已经投给了 ${votedFor}，再投一票就可能让 ${votedFor} 和 ${candidate} 在同一个任期都当选`,
      }
}

/** Explanations, keyed by how the candidate's log compares with the voter's. */
export const whyUpToDate = {
  earlierTerm: {
    en: 'The candidate’s last entry has an earlier term, so however long its log is, it may lack an entry that a later leader committed',
    zh: 'Candidate 最后一个条目的任期更小，所以无论它的日志多长，都可能缺少后来的 Leader 已提交的条目',
  },
  shorter: {
    en: 'The last terms are equal and the candidate’s log is shorter, so it may lack a committed entry',
    zh: '最后条目的任期相同，而 Candidate 的日志更短，所以它可能缺少已提交的条目',
  },
  laterTerm: {
    en: 'The candidate’s last entry has a later term, so its log is more up to date however short it is',
    zh: 'Candidate 最后一个条目的任期更大，所以无论它的日志多短，都比本节点的更新',
  },
  atLeastAsLong: {
    en: 'The candidate has every entry of this node; if that is not enough, nodes with equal logs can elect nobody',
    zh: 'Candidate 拥有本节点的全部条目；如果这样还不够，日志相同的节点就选不出 Leader',
  },
} as const satisfies Record<string, Bilingual>

export function whyTruncate(
  [agreed, conflict]: readonly [number, number | undefined, number],
  kept: number,
): Bilingual {
  if (conflict === undefined) {
    return {
      en: `Nothing conflicts, so the request may be a late copy, and the entries after ${kept} may be acknowledged and committed`,
      zh: `没有任何冲突，这个请求可能只是迟到的副本，而 ${kept} 之后的条目可能已被确认并提交`,
    }
  }
  return kept < agreed
    ? {
        en: `The entries up to ${agreed} equal the leader’s and may be committed, so they must stay`,
        zh: `直到 ${agreed} 的条目都与 Leader 的相同，而且可能已经提交，必须保留`,
      }
    : {
        en: `Entry ${conflict} is itself the first one that differs from the leader’s, so the last one to keep is ${conflict - 1}`,
        zh: `条目 ${conflict} 本身就是第一个与 Leader 不同的条目，所以只能保留到 ${conflict - 1}`,
      }
}

export function whyNoMajority(copies: number, voters: number): Bilingual {
  if (2 * copies === voters) {
    return {
      en: `${copies} of ${voters} voters are only half, and while a voter joins or leaves, the other half can elect a leader without this entry`,
      zh: `${voters} 个投票成员中的 ${copies} 个只是半数；在增减成员期间，另一半可以选出一个没有这个条目的 Leader`,
    }
  }
  return {
    en: `${copies} of ${voters} voters are not more than half, so a later leader may be elected without this entry`,
    zh: `${voters} 个投票成员中的 ${copies} 个没有超过半数，以后的 Leader 可能没有这个条目`,
  }
}

export function whyOlderTerm(term: number): Bilingual {
  return {
    en: `The entry is from the earlier term ${term}, so a node whose last entry has a later term can still be elected and overwrite it (figure 8)`,
    zh: `这个条目来自较早的任期 ${term}，最后条目任期更大的节点仍可能当选并覆盖它（论文图 8）`,
  }
}

export function whyMajority(copies: number, voters: number): Bilingual {
  return {
    en: `${copies} of ${voters} voters are a majority and the entry is from the leader’s term, so every later leader has it`,
    zh: `${voters} 个投票成员中的 ${copies} 个已是多数，条目又属于 Leader 的当前任期，所以以后的每个 Leader 都会有它`,
  }
}

export function whyDivision(copies: number, voters: number): Bilingual {
  const quotient = `${voters} / 2`
  return {
    en: `${copies} of ${voters} voters are a majority; unlike in Java, ${quotient} is ${voters / 2} here, and integer division is Math.floor(${quotient})`,
    zh: `${voters} 个投票成员中的 ${copies} 个已是多数；与 Java 不同，这里的 ${quotient} 等于 ${voters / 2}，整数除法要写成 Math.floor(${quotient})`,
  }
}
