/** The words of the experiments with elections and leaders. */
export const elections = {
  'raft-election': {
    title: 'The first election',
    summary: 'Nobody leads. One node asks first, and a majority agrees.',
    steps: {
      start: {
        text: 'Five nodes keep copies of the same data, but none of them leads yet. Each node waits a random time: the dark arc shows how much is left.',
        ask: 'Which node will be the first to ask for votes?',
        answer: 'The arc of {candidate} is the shortest.',
      },
      asks: {
        text: 'The timer of {candidate} ended first, so it starts a new round of voting: [term] {candidate.term}. It votes for itself, and asks the other nodes for their votes.',
        ask: 'How many votes does {candidate} need?',
        answer: 'Three is more than half of five. That is a [majority].',
      },
      leads: {
        text: 'Each node has one vote in a term. Three of five nodes voted for {leader}, so it is the [leader] of term {leader.term}.',
        ask: 'Can a second node win the same term?',
        choices: { yes: 'Yes', no: 'No' },
        answer:
          'Three of five votes are used, so nobody else can get three. A term never has two leaders.',
      },
      writes: {
        text: 'A client writes x = 1. {leader} adds the write to the end of its [log] and sends it to the other nodes.',
      },
      commits: {
        text: 'Three of five nodes have the write on disk, so it is [committed|commit]. Even if two nodes break for ever, the write is not lost.',
      },
      crash: {
        text: '{leader} sends a short message again and again, its [heartbeat]. While heartbeats arrive, no other node starts an election.',
        ask: 'Crash {leader}, and see who leads next.',
        answer:
          'The heartbeats stopped, so the timer of another node ended. A majority voted for a new leader.',
      },
    },
  },
  'raft-leader-crash': {
    title: 'The leader crashes',
    summary: 'The others notice, elect a new leader, and no write is lost.',
    steps: {
      crash: {
        text: 'Two clients write and read, and {old} leads. Now {old} crashes.',
        ask: 'c1 sends the next write now. What happens to it?',
        choices: { lost: 'It is lost', waits: 'It waits for a new leader' },
        answer: 'c1 asks one node after another until a leader answers.',
      },
      asks: {
        text: '{candidate} got no [heartbeat], so its timer ended. It starts [term] {candidate.term} and asks for votes.',
        ask: 'Four nodes are left. How many votes does {candidate} need?',
        answer:
          'A [majority] is more than half of all five nodes, and the crashed node counts too.',
      },
      leads: {
        text: '{leader} leads now, and it has every [committed|commit] write. Nodes do not vote for a node whose [log] is older than their own.',
      },
      answers: {
        text: 'c1 asked one node after another until {leader} answered. The write has a number, so it counts only once, even if it arrives twice.',
      },
      returns: {
        text: '{old} is back, and its log is still on its disk. But the log lacks every write since the crash.',
      },
      equal: {
        text: '{leader} sent the missing writes, and {old} is a follower now. The clients had a short pause, and lost nothing.',
        ask: 'Crash three nodes, and see if clients can still write.',
        answer:
          'Two of five nodes are not a [majority], so clients must wait until a third node is back.',
      },
    },
  },
  'raft-split-vote': {
    title: 'A split vote',
    summary: 'Two nodes ask at the same moment. Nobody wins. What now?',
    steps: {
      start: {
        text: 'This time there are four nodes, and none of them leads yet.',
        ask: 'How many votes does a leader need?',
        answer: 'Two votes are only half, and then two nodes could win at once.',
      },
      both: {
        text: 'The timers of {n1} and {n4} end at the same moment. Both start [term] {n4.term}, vote for themselves, and ask for votes.',
        ask: 'Each of them reaches one of the other two nodes first. Who wins?',
        choices: { nobody: 'Nobody' },
        answer: 'Each of them gets two votes, its own and one more, and needs three.',
      },
      lost: {
        text: 'All four votes are used, and nobody has a [majority]. This term ends without a [leader].',
      },
      again: {
        text: 'Both nodes waited again, each for a new random time. The time of {next} was shorter, so this time it asks alone.',
      },
      leads: {
        text: 'In a new term every node has a new vote. {leader} gets a majority and leads term {leader.term}.',
        ask: 'What if all nodes always waited the same time?',
        choices: {
          sooner: 'There would be a leader sooner',
          never: 'There might never be a leader',
        },
        answer: 'They would ask at the same moment again and again. Clients would wait for ever.',
      },
    },
  },
  'raft-disruptive-returner': {
    title: 'A returning node stops a good leader',
    summary: 'A node was away for a second. When it is back, nobody leads.',
    steps: {
      leads: {
        text: '{leader} leads [term] {leader.term}, and all is well. Soon the network will cut off {n3} for a second.',
      },
      alone: {
        text: '{n3} is cut off and gets no [heartbeat]. So it starts term {n3.term} and asks for votes, but its messages reach nobody.',
        ask: 'What does {n3} do when no vote comes?',
        choices: { stops: 'It gives up', repeats: 'It tries again in the next term' },
        answer: '{n3} tries again and again, and each time its term grows by one.',
      },
      returns: {
        text: 'The network works again. {n3} is in term {n3.term} now, and {leader} still leads term {leader.term}.',
      },
      down: {
        text: '{leader} hears of the later term and stops leading. This is a rule: a later term may already have another [leader].',
      },
      next: {
        text: '{next} leads now, after one more election. Until then no client could write, only because one node had been away.',
      },
    },
  },
  'raft-pre-vote': {
    title: 'Pre-vote: ask before an election',
    summary: 'The same node is away for a second, and this time the leader stays.',
    steps: {
      leads: {
        text: '{leader} leads [term] {leader.term}. The network will cut off {n3} for a second, and {n3} will get no [heartbeat].',
      },
      alone: {
        text: '{n3} does not start an election at once. First it asks the others whether they would vote for it: a [pre-vote].',
        ask: 'Nobody hears {n3}. What will its term be after a second?',
        answer: '{n3} may start a new term only after a [majority] says yes.',
      },
      returns: {
        text: 'The network works again, and {n3} is still in term {n3.term}. So {leader} has no reason to stop leading.',
      },
      follows: {
        text: 'A heartbeat of {leader} arrives, and {n3} follows again. There was no election, so no client had to wait.',
      },
    },
  },
  'raft-check-quorum': {
    title: 'A leader that hears nobody',
    summary: 'The leader speaks, and no answer reaches it. Should it go on?',
    steps: {
      leads: { text: '{old} leads three nodes, and two clients write and read.' },
      cut: {
        text: 'Half of the network breaks: messages from {old} arrive, but no answer comes back to {old}.',
        ask: 'Will another node start an election?',
        choices: { yes: 'Yes', no: 'No' },
        answer:
          'The [heartbeats|heartbeat] of {old} still arrive, so the timers of the others start again each time.',
      },
      stuck: {
        text: 'All three nodes get the next write. But {old} never hears that, so it cannot [commit] the write or answer the client.',
      },
      down: {
        text: '{old} counts who answers. For a while it heard no [majority], so it stops leading, and its heartbeats end.',
      },
      next: {
        text: 'Now the timers of the others can end. {leader} leads [term] {leader.term}, and it hears the answers of its follower.',
      },
      answers: {
        text: '{leader} commits the write, and c1 has its answer. Without this check, clients would wait until somebody repairs the network.',
      },
    },
  },
  'raft-hang-up': {
    title: 'A killed leader closes its connections',
    summary: 'The others do not have to wait for a timer. How do they know?',
    steps: {
      killed: {
        text: 'The process of {old}, the [leader], is killed. Its machine still runs, and closes all connections of the process.',
      },
      noticed: {
        text: 'The other nodes notice at once that their connection to {old} is closed.',
        ask: 'Can they be sure that {old} is dead?',
        choices: { yes: 'Yes', no: 'No' },
        answer: 'A connection can also break while the leader is well.',
      },
      asks: {
        text: 'So {candidate} first asks whether the others lost the leader too. This question is a [pre-vote].',
      },
      leads: {
        text: 'The others lost the leader too, so they vote for {leader}. All this took only a few messages.',
        ask: 'A whole machine loses its power. How do the others notice?',
        choices: { connection: 'By the closed connections', timer: 'By their timers' },
        answer:
          'Nobody is left to close the connections, so the others wait for a [heartbeat] that never comes.',
      },
    },
  },
  'raft-rolling-restart': {
    title: 'A rolling restart',
    summary: 'Every node gets a new version, and clients hardly notice.',
    steps: {
      follower: {
        text: 'Five nodes need a new version, so they restart one after another. {first} is a follower, so clients do not have to wait.',
      },
      leader: {
        text: '{old} is the [leader], so it does not stop at once. First it asks {next}, which has the whole [log], to start an election.',
      },
      leads: {
        text: '{next} leads [term] {next.term}, and {old} follows.',
        ask: 'Did any node wait until its timer ended?',
        choices: { yes: 'Yes', no: 'No' },
        answer:
          'After a crash, the others must wait for their timers. Here a few messages were enough.',
      },
      ends: {
        text: 'Now {old} can stop. The cluster has a new leader already.',
      },
      done: {
        text: 'All five nodes have the new version, and no client saw an error. Without a transfer, every update could stop all clients for a while.',
      },
    },
  },
}
