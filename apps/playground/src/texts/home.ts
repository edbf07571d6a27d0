const endings = {
  unknown: '.',
  kept: ', and no write was lost.',
  lost: ', and an acknowledged write was lost.',
}

type Writes = keyof typeof endings

/** The UI strings of the first page's cluster and its three ways in. */
export const home = {
  title: 'Run it, break it, understand it.',
  lead: 'Consensus, locks, transactions, IDs, Spring and design patterns, all on real code.',
  invitation: (slowdown: number) =>
    `This Raft cluster is running now, in a simulator at 1/${slowdown} speed. Click its leader to crash it.`,
  see: 'See an election, step by step',
  break: 'Break a rule, and lose a write',
  cluster: 'A running Raft cluster',
  crash: (node: string) => `Crash ${node}`,
  roles: { leader: 'leader', follower: 'follower', candidate: 'candidate', down: 'crashed' },
  stories: {
    starting: 'The cluster is starting…',
    steady: (leader: string, term: number) =>
      `${leader} leads term ${term}, and replicates a client’s writes.`,
    noMajority: (up: number, all: number) =>
      `${up} of ${all} nodes ${up === 1 ? 'is' : 'are'} up. Without a majority, writes must wait.`,
    leaderless: (crashed: string) => `${crashed} crashed. Writes wait until a leader is elected.`,
    stillLeads: (crashed: string, leader: string, writes: Writes) =>
      `${crashed} crashed. ${leader} still leads a majority${endings[writes]}`,
    elected: (crashed: string, leader: string, afterMs: number, writes: Writes) =>
      `${crashed} crashed. ${leader} was elected after ${afterMs} ms${endings[writes]}`,
  },
  experiment: {
    title: 'Experiment',
    text: 'Build a system, inject faults, and read its charts and its verdict.',
    shop: 'Flash sale: IDs, locks and transactions together',
    create: 'New experiment',
    live: 'Start a live cluster',
  },
  learn: {
    title: 'Learn',
    text: (lessons: number) =>
      `${lessons} lessons, from design principles to a flash sale, with Java code and interview questions.`,
    review: (missed: number) =>
      `Review ${missed} missed ${missed === 1 ? 'question' : 'questions'}`,
  },
  write: {
    title: 'Write',
    text: 'Write a rule or a whole protocol, and the simulator finds its bugs.',
    all: 'All challenges',
    counted: (challenges: number) => `All ${challenges} challenges`,
  },
}
