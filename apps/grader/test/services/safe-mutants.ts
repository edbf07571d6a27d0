/** The mutants of each solution that are right answers too: why, and then their names. */
export const safeMutants: Readonly<
  Record<string, readonly (readonly [why: string, ...names: string[]])[]>
> = {
  'ids-clock': [
    ['A later tick has returned already.', '4: clockTick === lastTick → clockTick >= lastTick'],
  ],
  'tx-saga-undo': [
    [
      'Both other states sort after this one.',
      "5: step.state !== 'not-started' → step.state > 'not-started'",
    ],
  ],
  'tx-tcc-try': [
    ['No other state sorts after this one.', "6: state === 'tried' → state >= 'tried'"],
  ],
  'raft-up-to-date': [
    [
      'The terms differ here.',
      '5: candidate.lastTerm > own.lastTerm → candidate.lastTerm >= own.lastTerm',
    ],
  ],
  'raft-commit': [
    [
      'A leader has no entry of a later term.',
      '6: entry.term === leader.term → entry.term >= leader.term',
    ],
  ],
  'zab-vote': [
    [
      'The two numbers differ here.',
      '5: vote.epoch > than.epoch → vote.epoch >= than.epoch',
      '6: vote.zxid.epoch > than.zxid.epoch → vote.zxid.epoch >= than.zxid.epoch',
      '7: vote.zxid.counter > than.zxid.counter → vote.zxid.counter >= than.zxid.counter',
    ],
    [
      'Any order of the names breaks a tie.',
      '8: vote.server > than.server → vote.server < than.server',
    ],
  ],
  'reliable-broadcast': [
    [
      'It writes the same list again.',
      '8: (fresh.length > 0) → (true)',
      '8: fresh.length > 0 → fresh.length >= 0',
    ],
    ['A length is never negative.', '8: fresh.length > 0 → fresh.length !== 0'],
  ],
  'grow-only-counter': [
    [
      'It writes the same count again.',
      '15: count > (counts.value[id] ?? 0) → count >= (counts.value[id] ?? 0)',
    ],
  ],
  'primary-backup': [
    [
      'Equal versions have equal values.',
      '15: copy.version > register.version → copy.version >= register.version',
    ],
    [
      'A name is neither above nor below null.',
      '20: view.backup === null → view.backup >= null',
      '20: view.backup === null → view.backup <= null',
    ],
    [
      'The call waits too, so it only retries sooner.',
      '21: await self.sleep(50) → ;',
      '21: await self.sleep(50) → self.sleep(50)',
    ],
    [
      '`confirm` still refuses the write, and a refused write may take effect at any later time, such as the failover.',
      '27: (view.primary !== self.id) → (false)',
      '27: view.primary !== self.id → view.primary > self.id',
      '27: view.primary !== self.id → view.primary < self.id',
    ],
  ],
  'abd-register': [
    [
      'Copies that tie are equal.',
      '6: (a.time - b.time || a.value - b.value) > 0 → (a.time - b.time || a.value - b.value) >= 0',
    ],
    [
      'Half of the nodes still overlap with the majority of the other phase.',
      "14: self.quorum('Get') → self.quorum('Get', null, Math.ceil(self.nodes.length / 2))",
      "20: self.quorum('Put', { time: time + 1, value }) → self.quorum('Put', { time: time + 1, value }, Math.ceil(self",
      "24: self.quorum('Put', copy) → self.quorum('Put', copy, Math.ceil(self.nodes.length / 2))",
    ],
  ],
  paxos: [
    [
      'It promises the same ballot again.',
      '8: ballot > acceptor.value.promised → ballot >= acceptor.value.promised',
    ],
    [
      'An acceptor may always refuse, and the majority that promised still accepts.',
      '14: ballot < acceptor.value.promised → ballot !== acceptor.value.promised',
    ],
    [
      'Ballots stay unique and rising, and only catch up at another pace.',
      '23: Math.max(round.value, Math.floor(seen / 10)) → round.value',
      '23: seen / 10 → seen',
      '23: seen / 10 → 10',
      '24: round.value * 10 + self.nodes.indexOf(self.id) → round.value * 10 - self.nodes.indexOf(self.id)',
    ],
    [
      'Half of the nodes still overlap with the majority of the other phase (Flexible Paxos).',
      "26: self.quorum('Prepare', ballot) → self.quorum('Prepare', ballot, Math.ceil(self.nodes.length /",
      "31: self.quorum('Accept', { ballot, value }) → self.quorum('Accept', { ballot, value }, Math.ceil(self.node",
    ],
    [
      'Every reply promises at least this ballot and reports what was accepted, so going on only wastes a phase.',
      '27: Math.max(...promises.map((one) => one.promised)) → Math.min(...promises.map((one) => one.promised))',
      '27: Math.max(...promises.map((one) => one.promised)) → promises.map((one) => one.promised)[0]',
      '28: (seen === ballot) → (true)',
      '28: seen === ballot → seen >= ballot',
    ],
    ['No reply promises less than this ballot.', '28: seen === ballot → seen <= ballot'],
    ['Equal ballots have equal values.', '29: b.accepted > a.accepted → b.accepted >= a.accepted'],
    [
      'The backoff is no matter of safety, and these still end the duels of the stored scenarios.',
      '34: self.random() * 300 * tries → self.random() * 300',
      '34: self.random() * 300 * tries → tries',
      '34: self.random() * 300 → self.random()',
      '34: self.random() * 300 → 300',
    ],
  ],
}
