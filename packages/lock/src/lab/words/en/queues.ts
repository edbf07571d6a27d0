/** How a lock goes from one program to the next. */
export const queues = {
  'lock-turns': {
    title: 'One after the other',
    summary: 'Three programs need one lock, and a queue makes it fair.',
    steps: {
      start: {
        text: 'Three box offices sell seats. Each sale reads how many seats are sold, and writes one more. Two sales at the same time would sell the same seat.',
      },
      first: {
        text: 'So a sale needs a [lock]. Redis gives the lock of the opera to {n1}, because {n1} asked first.',
      },
      queue: { text: '{n2} and {n3} asked too. Redis keeps them in a queue.' },
      call: {
        text: '{n1} has sold its seat and released the lock. Redis now calls one program.',
        ask: 'Which one?',
        answer: '{n2} came first. Nobody has to ask again and again.',
      },
      second: { text: '{n2} has the lock, and reads that one seat is sold.' },
      third: {
        text: 'Now {n3} has the lock. Each lock brings a number that is higher than before.',
      },
      end: { text: 'Three clients have three different seats.' },
    },
  },
  'lock-unfair': {
    title: 'The last one is served first',
    summary: 'A lock can exclude correctly and still let a program starve.',
    steps: {
      early: { text: '{n1} has the [lock], and {n2} begins to wait.' },
      late: {
        text: '{n3} comes later. A rule is broken here: Redis puts each new program at the front.',
        ask: 'Which program gets the lock next?',
        answer:
          '{n3} does. A lock without a queue is as unfair: the program that asks at the right moment wins.',
      },
      served: {
        text: '{n3} has overtaken {n2}. While new programs keep coming, {n2} never gets its turn.',
      },
      verdict: {
        text: 'No seat was sold twice. But the lock has promised an order, and has not kept it.',
      },
    },
  },
  'lock-watchdog': {
    title: 'The watchdog is blocked too',
    summary: 'A timer extends the lock, until the event loop stands still.',
    steps: {
      lock: {
        text: 'The sale of {n1} takes 1200 ms. The [time to live] of its [lock] is only 400 ms.',
      },
      extend: {
        text: 'So a timer extends the lock after each third of this time. This timer is called the watchdog.',
      },
      block: {
        text: '{n1} has had the lock for more than 400 ms. Now a long computation blocks its event loop.',
        ask: 'Does the watchdog still extend the lock?',
        answer: 'The watchdog is a timer of the same event loop, so it stands still too.',
        choices: { yes: 'Yes', no: 'No' },
      },
      next: { text: 'Redis has heard nothing for 400 ms, and gives the lock to {n2}.' },
      lost: {
        text: '{n1} runs again. Its watchdog sees on the clock that the time is over, and gives the lock up without an answer of Redis.',
      },
      break: {
        text: '{n1} now knows of the loss. A write that it still sends is stopped by the [fencing token].',
        ask: 'Break a rule, so that both programs believe that they have the lock.',
        answer: 'A program must measure the time of its lock itself.',
      },
    },
  },
  'lock-holder-crashes': {
    title: 'The holder of a lock crashes',
    summary: 'A dead program cannot release its lock. Time does it.',
    steps: {
      lock: { text: '{n1} has the [lock], and sells a seat.' },
      crash: {
        text: '{n1} crashes. Nobody is left who could release the lock.',
        ask: 'When will {n2} get the lock?',
        answer: 'After 400 ms without a sign of {n1}, Redis deletes the lock.',
        choices: { never: 'Never', later: 'After a while' },
      },
      over: {
        text: 'This time is the [time to live]. A living program extends it again and again. Now it is over, and {n2} has the lock.',
      },
      break: {
        text: 'A long time to live makes others wait after a crash. A short one ends while its holder still works.',
        ask: 'Break a rule, so that somebody waits for ever.',
        answer: 'Somebody who is gone now blocks all others.',
      },
    },
  },
}
