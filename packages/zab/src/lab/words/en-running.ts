import type { ExperimentWords } from '@lockstep/sim'

/** What the experiments about a running ensemble say in English. */
export const running: Readonly<Record<string, ExperimentWords>> = {
  'zab-recovery': {
    title: 'The moment without a leader',
    summary: 'The leader crashes. What happens to a client that writes now?',
    steps: {
      leads: { text: '{old} leads three servers, and c1 writes x = 1.' },
      crash: { text: '{old} crashes. The other two servers do not know this yet.' },
      notices: {
        text: '{first} has not heard its leader for 300 ms. It gives up, and looks for a new leader.',
      },
      asks: {
        text: 'c1 wants to write x = 2 right now.',
        ask: 'Can the two servers take this write at once?',
        choices: { yes: 'Yes', no: 'No' },
        answer:
          'Only a leader can put writes in order. Until there is one, every server refuses, and c1 asks again.',
      },
      new: {
        text: '{leader} leads the next [epoch]. First it made sure that a [majority] has the same [history].',
      },
      answers: { text: 'The write of c1 is saved. c1 had to wait, but nothing was lost.' },
    },
  },
  'zab-crash-in-broadcast': {
    title: 'The leader crashes during a broadcast',
    summary: 'Only one follower has the last write. Does the write survive its leader?',
    steps: {
      cut: { text: '{n3} leads three servers. Its messages to {n2} get lost from now on.' },
      saved: {
        text: 'c1 writes x = 2. {n3} and {n1} are a [majority], so c1 hears that the write is saved.',
      },
      crash: {
        text: '{n3} crashes before {n2} has the write.',
        ask: 'Which server must lead next?',
        answer: 'Only {n1} has the write. The server with the highest [zxid] wins the election.',
      },
      new: { text: '{n1} leads the next [epoch]. First it has sent the missing write to {n2}.' },
      reads: {
        text: 'c2 reads x = 2. A committed write reaches every server, even without its leader.',
      },
    },
  },
  'zab-surplus-and-gap': {
    title: 'One write too many, and one too few',
    summary: 'An old leader comes back. Its history is wrong in two ways.',
    steps: {
      cut: { text: 'n3 leads. It has just proposed x = 2, and now the network cuts it off.' },
      new: { text: 'The other two servers never heard of this write. {leader} leads them now.' },
      writes: {
        text: 'c2 writes x = 3. Now n3 has one write that {leader} lacks, and lacks one that {leader} has.',
        ask: 'n3 will soon be back. What must it do first?',
        choices: { remove: 'Remove x = 2', add: 'Add x = 3' },
        answer: 'Every server has the same order of writes. So the wrong write must go first.',
      },
      removes: {
        text: 'n3 is back. {leader} tells it to remove everything after x = 1. ZooKeeper calls this TRUNC.',
      },
      adds: {
        text: '{leader} has sent the missing write too. ZooKeeper calls this DIFF. All servers have the same [history] again.',
      },
    },
  },
  'zab-away': {
    title: 'Back after a short and a long time',
    summary: 'A server misses two writes, and later six. It gets them in different ways.',
    steps: {
      leads: { text: '{leader} leads three servers, and c1 writes to them.' },
      short: {
        text: 'The network cuts n2 off. c1 writes twice, because two servers are a [majority].',
      },
      diff: {
        text: 'n2 is back. {leader} still has both writes, so it sends only these. ZooKeeper calls this DIFF.',
      },
      long: { text: 'The network cuts n2 off again. This time c1 writes six times.' },
      forgets: {
        text: '{leader} has saved its whole state on disk, and forgets old writes. Otherwise its [history] would grow for ever.',
        ask: 'What will n2 get when it is back?',
        choices: { writes: 'The six writes', state: 'The whole state' },
        answer: '{leader} no longer has the first write that n2 lacks.',
      },
      snap: {
        text: 'n2 has the whole state of {leader}. ZooKeeper calls this SNAP. With much data, it costs more than DIFF.',
      },
    },
  },
  'zab-paused-leader': {
    title: 'The leader that stood still',
    summary:
      'A garbage collection stops the leader for a second. Then it still believes that it leads.',
    steps: {
      leads: { text: '{old} leads three servers, and c1 writes x = 1.' },
      pause: {
        text: '{old} stands still. A long garbage collection can do this. {old} does not notice.',
      },
      new: { text: 'The others heard nothing from {old}. {leader} leads the next [epoch].' },
      writes: { text: 'c2 writes x = 2. {old} does not know of this write.' },
      wakes: {
        text: '{old} goes on, and still believes that it leads.',
        ask: 'Could {old} commit a write now?',
        choices: { yes: 'Yes', no: 'No' },
        answer:
          'It would need a [majority]. But the others have accepted a later epoch, and ignore the earlier one.',
      },
      stops: { text: '{old} hears no [majority], so it stops leading.' },
      follows: { text: '{old} follows {leader}, and has x = 2 too.' },
    },
  },
  'zab-slow-follower': {
    title: 'A slow disk',
    summary: 'One of three servers has a slow disk. When do clients notice?',
    steps: {
      slow: { text: 'The disk of n1 now needs 150 ms longer for each write.' },
      quick: {
        text: 'c1 has its answer after 42 ms. The other two servers are a [majority], so nobody waited for n1.',
      },
      crash: {
        text: 'n2 crashes. Now the leader and n1 are the [majority].',
        ask: 'How will the next write be?',
        choices: { quick: 'As quick as before', slow: 'Slower', never: 'Impossible' },
        answer: 'The leader needs the disk of n1 now.',
      },
      waits: {
        text: 'c1 has waited for the disk of n1. A slow server costs nothing, until the others need it.',
      },
    },
  },
  'zab-observer': {
    title: 'A server without a vote',
    summary:
      'An observer serves clients, and no write waits for it. Does it help when others crash?',
    steps: {
      leads: { text: '{leader} leads. n1, n2 and n3 vote, and n4 does not.' },
      joins: {
        text: 'n4 has the same data as the others. It is an [observer]: it answers reads, and passes writes on.',
      },
      informs: {
        text: 'c1 has written x = 1. n4 hears of this write only after it is committed. So more observers do not make writes slower.',
      },
      crash: {
        text: 'n1 and n2 have crashed. {leader} and n4 still run.',
        ask: 'Can {leader} go on with n4?',
        choices: { yes: 'Yes', no: 'No' },
        answer: 'Only votes count. {leader} has one of three.',
      },
      stops: { text: '{leader} stops leading. Without a leader, n4 serves nobody.' },
      again: { text: 'n1 is back. {next} has two of three votes, and leads again.' },
    },
  },
  'zab-rollover': {
    title: 'When the numbers run out',
    summary: 'Each write has a number with two parts. What comes after the last one?',
    steps: {
      leads: { text: '{old} leads [epoch] 1.' },
      first: {
        text: 'The first write has the number 1:1. This means epoch 1, write 1. ZooKeeper calls it [zxid].',
      },
      full: {
        text: 'ZooKeeper has room for four billion writes in an epoch. Here there is room for three, and c1 will send a fourth one.',
        ask: 'Which number will this write get?',
        choices: { '1:4': '1:4', '2:1': '2:1', '2:4': '2:4' },
        answer: 'Epoch 1 is full, so {old} proposes epoch 2. A new epoch begins with write 1.',
      },
      new: {
        text: '{leader} leads epoch 2. ZooKeeper holds an election here; our leader keeps its followers.',
      },
      'goes-on': {
        text: 'The fourth write has the number 2:1. c1 noticed nothing.',
      },
    },
  },
}
