import type { Sentences } from '../words.ts'

/** What the kit reports in every lab, in English. */
export const commonSentencesEn: Sentences = {
  // What happens to any participant.
  started: '{@node} starts',
  'all-started': '{@nodes} start',
  restarted: '{@node} restarts',
  'asked-to-stop': '{@node} is asked to shut down',
  stopped: '{@node} shuts down gracefully',
  crashed: '{@node} crashes',
  'crashed-losing-one': '{@node} crashes and loses 1 unsynced write',
  'crashed-losing': '{@node} crashes and loses {count} unsynced writes',
  paused: '{@node} is paused',
  resumed: '{@node} resumes',
  'clock-changed': 'The clock of {@node} is changed',
  'disk-lost': '{@node} loses its disk',
  'disk-returned': '{@node} gets its own disk back',
  'disk-foreign': '{@node} gets a disk from another cluster',
  'disk-copied': '{@node} takes over the data of {@peer}',
  'disk-slow': 'The disk of {@node} becomes slow',
  'disk-fast': 'The disk of {@node} is fast again',
  throttled: '{@node} becomes slow',
  unthrottled: '{@node} runs at full speed again',
  forged: 'An outsider sends {name} to {@node} in the name of {@peer}',
  violated: 'An invariant is violated at {@node}',

  // What begins a step, and what it sends.
  received: '{@node} receives {label} from {@peer}',
  answered: '{@node} receives {label} from {@peer}, and answers {answers}',
  sent: '{@node} sends {labels} to {@peers}',
  duplicated: 'The network duplicates a message from {@node} to {@peer}',
  lost: 'A message from {@node} to {@peer} is lost',
  'lost-on-cut': 'A message from {@node} to {@peer} is lost, because the link is cut',
  'lost-to-crash': 'A message from {@node} to {@peer} is lost, because the receiver is down',
  'timer-fired': 'A timer of {@node} fires',
  synced: '{@node} has synced a write to disk',
  'hung-up': '{@node} notices that its connection to {@peer} has closed',
  invoked: '{@node} starts an operation',
  succeeded: 'The operation of {@node} succeeds',
  failed: 'The operation of {@node} fails',
  'timed-out': '{@node} stops waiting, and does not know whether its operation took effect',
  'went-on': '{@node} continues',

  // The network, and the phases of a run.
  isolated: 'The network isolates {@node}',
  rejoined: 'The network reaches {@node} again',
  partitioned: 'A partition separates {@nodes} from {@others}',
  reconnected: 'The network reconnects {@nodes} with {@others}',
  'links-cut': 'Links are cut: {links}',
  'links-restored': 'Links are restored: {links}',
  link: '{@node} → {@peer}',
  'link-slow': 'Messages from {@node} to {@peer} are delayed from now on',
  'link-fast': 'Messages from {@node} to {@peer} are no longer delayed',
  'link-lossy': 'Messages from {@node} to {@peer} get lost from now on',
  'link-reliable': 'Messages from {@node} to {@peer} get through again',
  'run-begins': 'The run begins',
  'run-heals': 'All faults end, and crashed participants restart',
  'run-quiet': 'No fault is left, so every client must get answers',
  'run-final': 'A last client reads everything back',
  'run-ends': 'The run is over',

  // The clients of every lab.
  'client-name': 'Client {number}',
  'person-name': 'Your client',
  'final-name': 'Final reader',

  // The verdicts on every run.
  'invariants-held': 'Invariants: held through {steps} steps',
  live: 'Live: {reads} of {all} final reads answered after the heal',
  'reads-failed': 'Not live: {reads} of {all} final reads failed after the heal',
  unanswered: 'Not live: {@clients} got no answer in time after the heal',
}
