import { counted } from '@lockstep/process/internal'
import type { RaceDifference } from '../../result.ts'
import { causeWords, statementWords } from './evidence-en.ts'
import { queuesEn } from './queues.ts'
import { serviceEn } from './service.ts'
import { actorName } from '../../actor-name.ts'
import type { Words } from './words.ts'

const either = (values: readonly string[]): string =>
  values.map((value) => value || 'nothing').join(' or ')

const nearest = (order: readonly number[]): string =>
  `nearest serial order (${order.map(actorName).join(', then ') || 'no request'})`

const serialLeave = ({ serial, order }: RaceDifference): string =>
  `${order ? `The ${nearest(order)} leaves` : 'Serial orders leave'} ${either(serial)}.`

const serialGets = ({ serial, order }: RaceDifference): string =>
  `${order ? `the ${nearest(order)}` : 'serial orders'} it gets ${either(serial)}.`

const thenWrote = (reader: string, name: string, written: string): string =>
  `After that read, ${reader} wrote ${written === name ? 'it too' : written}.`

export const en: Words = {
  tag: 'en',
  space: ' ',
  titles: {
    invariant: 'Violated: the invariant does not hold',
    'not-serial': 'Violated: the outcome differs from every serial order',
    'only-responses': 'Violated: only the responses differ from every serial order, not the data',
    'failed-request': 'Violated: a request fails only in a race',
    'stopped-listener': 'Violated: a listener has stopped',
    'endless-requeue': 'Violated: a message is requeued for ever',
    undecided: 'Undecided',
    'nothing-found': 'Nothing found within these bounds',
    'not-repeated': 'Nothing found in this replay',
  },
  headings: {
    afterwards: 'Afterwards',
    cause: 'Cause',
    steps: 'Steps',
    doubts: 'Doubts',
    searched: 'What was searched',
    unseen: 'What was not seen',
  },
  leads: {
    nothingFound: (schedules) =>
      `${counted(schedules, 'schedule')} ran, and none ended wrong. That says nothing about other requests, data or faults.`,
    notRepeated:
      'The recorded schedule ran, and did not end wrong. Others still may, so search again.',
    undecided: 'No violation was confirmed, but the doubts below could hide one.',
    stuck: 'The schedule below did not end.',
    origin: ({ schedule, preemptions, fault, replays, replaysFailed }, isReplay) =>
      `${isReplay ? 'The recorded schedule' : `Schedule ${schedule}`} has ${counted(preemptions, 'preemption')} and ` +
      `${fault === undefined ? 'no fault' : `the fault '${fault}'`}.` +
      (replays === 0
        ? ''
        : ` It failed again in ${replaysFailed} of ${counted(replays, 'replay')}.`),
  },
  causes: {
    ...causeWords,
    ...queuesEn,
    failsSerially:
      'The invariant also fails when the requests come one after the other, so this needs no race. Either the service is wrong even then, or the invariant or the initial data is.',
    readBeforeWrite: ({ reader, writer, name, written }) =>
      `${reader} read ${name} before ${writer} wrote it. ${thenWrote(reader, name, written)}`,
    readBeforeCommit: ({ reader, writer, name, written }) =>
      `${reader} read ${name} after ${writer}'s write, but before ${writer}'s commit. ${thenWrote(reader, name, written)}`,
    unlockBeforeCommit: (actor, key) => `${actor} released ${key} before its commit.`,
    expired: (actor, keys) => `${keys} expired while ${actor} was still running.`,
    paused: (actor, ms) => `${actor} was paused for ${ms} ms in the middle of its work.`,
    deletedLock: (actor, holder, key) => `${holder} took ${key}, and then ${actor} deleted it.`,
    lostReply: (actor, step) =>
      `The server received ${actor}'s statement in step ${step}, but its reply was lost.`,
    disconnect: (actor, step) =>
      `${actor}'s connection broke in step ${step}, before the statement reached the server.`,
    crash: (actor, written) =>
      written === undefined
        ? `${actor} crashed in the middle of its work.`
        : `${actor} crashed after its write to ${written} had taken effect.`,
    retry: (actor) => `The client sent request ${actor} a second time.`,
    wroteTwice: (actor, written) =>
      `${actor}'s write to ${written} then took effect a second time.`,
  },
  steps: {
    ...statementWords,
    ...queuesEn,
    start: 'The request arrives',
    crash: 'The process crashes',
    restart: 'The process restarts',
    retry: 'The client sends the request again',
    worker: 'background work',
    noResponse: 'No response',
    closed: 'no reply',
    disconnected: 'disconnected before it arrives',
    expire: (keys) => `TTL ends: ${keys}`,
    pause: (ms) => `The process pauses for ${ms} ms`,
    rows: (count) => (count === 0 ? 'no rows' : counted(count, 'row')),
    changed: (count) => `${count} changed`,
    lost: (reply) =>
      reply === undefined ? 'the reply is lost' : `${reply}, but the reply is lost`,
    waited: (step, reply) => `waits for step ${step}, then ${reply}`,
    folded: (count) => `${counted(count, 'statement')} without a conflict`,
  },
  legend: { marked: 'decisive step', transaction: 'transaction', wait: 'waiting in the server' },
  invariantFails: (invariant) => `This is false: ${invariant}`,
  differences: {
    count: (one) =>
      `${one.name} has ${counted(Number(one.found), 'row', one.found)}. ${serialLeave(one)}`,
    rows: (one) =>
      `In ${one.name}, ${one.row ? `the row with ${one.row}` : 'a row'} has ${either([one.found])}. ${serialLeave(one)}`,
    duplicate: ({ name, peer = name, found }) =>
      `The generated value ${found} is ${name === peer ? `twice in ${name}` : `both in ${name} and in ${peer}`}. A serial order generates one for each.`,
    mismatch: ({ name, peer = name, found }) =>
      `${name} has the generated value ${found}, but ${peer} has another. In a serial order they are the same.`,
    key: (one) => `The key ${one.name} holds ${either([one.found])}. ${serialLeave(one)}`,
    ttl: ({ name }) =>
      `The key ${name} has no TTL, so it never expires. Serial orders give it one.`,
    response: (one) => `${one.name} got the response ${one.found}. In ${serialGets(one)}`,
    after: (one) =>
      `Afterwards, ${one.name} got the response ${one.found}. After ${serialGets(one)}`,
  },
  decisive: (actor, step, text) => `${actor} in step ${step}: ${text}`,
  sourceGaps: {
    'no-jvm': 'There are no source lines, since those need a JVM on Linux that accepts jcmd.',
    'not-sought':
      "Source lines are not looked up for a stuck schedule, for a queue's failure, with --wait-at, or where no statements conflict.",
    'no-dump':
      "Source lines are missing, since the JDK's jcmd was not found, failed or took too long. If the machine was busy, replay the schedule.",
    'not-reached':
      'Source lines are missing, since the replays that look them up took another way, perhaps after a timeout. Replay the schedule to try again.',
    'no-thread':
      'Source lines are missing where no single thread waited for the statement, as with an asynchronous call or a timeout of the driver.',
  },
  noSingleOrder:
    'Each row, key and response is as in some serial order, but no single order has them all.',
  mayBeRefusal: 'If a response with status 200 was a refusal, describe it in "refusal".',
  mayBeLog: 'If a table or key only logs attempts, name it in "ignore".',
  failed: {
    response: (request, response) => `${request} got the response ${response}`,
    error: (step, text) => `Step ${step} failed, and the service did not retry it: ${text}`,
    advice: (tolerance) =>
      `If your clients expect this failure, accept it with "tolerate": [${tolerance}].`,
  },
  lessons: {
    'shop-oversold': 'Lesson: two requests read the same value, and both act on it',
    'shop-unlock-before-commit': 'Lesson: release the lock after the commit',
    'lock-pause': 'Lesson: a pause outlasts the TTL of a lock',
    'lock-wrong-release': "Lesson: DEL deletes another holder's lock",
    'tx-confirm-twice': 'Lesson: what can arrive twice must be idempotent',
    'framework-transactional': 'Lesson: writes that belong together need one transaction',
  },
  doubts: {
    'process-state': (detail) =>
      `The same requests ran differently after the data was reset, so the service keeps state in its process: ${detail}. Set "restart" to true, or name in "keep" the tables and keys that must survive a reset.`,
    'unseen-traffic': (detail) =>
      `The service has a connection to ${detail}, past the proxies. Make it use the addresses that it is given${/:\d+$/.test(detail) ? ', or list the port in "otherPorts" if that server does not matter' : ''}.`,
    'setup-refused': (detail) =>
      `A setup request was refused, so the requests may have lacked its data: ${detail}. Correct it, or "refusal" if that response is a success.`,
    'server-isolation': (detail) =>
      `The given server has ${detail}, which can hide a race that MySQL's default allows. Change it, or leave "mysql" out. If production has it too, add ?${detail} to the URL in "mysql".`,
    'unreadable-traffic': (detail) =>
      `A proxy cut a connection that it could not read: ${detail}. Turn off TLS and compression in the driver.`,
    'unordered-messages': (detail) =>
      `The search cannot order how the service uses RabbitMQ: ${detail}. Turn that off for the search, if you can. Declare and bind at the service's start, or by a request in "setup". The manual's guide on queues lists what is supported.`,
    'delayed-message': (detail) =>
      `A message waits in ${detail} for the end of its TTL, so what follows then was not tested. Add "expire" to "faults", or name the queue in "ignore".`,
    'prefetched-message': (detail) =>
      `The consumer of ${detail} may work on several messages at once, as a batch listener or a thread pool does. The schedules gave it one at a time, so races between those messages were not tried. The search covers a consumer that acknowledges each message before it begins the next, as one must with a prefetch of 1 on a channel of its own.`,
    'expiring-message': (detail) =>
      `A message can expire in ${detail} before its listener gets it, and no serial order shows what is right then. Write an "invariant", or name the queue in "ignore".`,
    'broker-policy': (detail) =>
      `A policy of the running broker may let the messages of ${detail} expire or dead-letter them, and the search cannot see policies. Declare the TTL and the dead-letter exchange as arguments of the queue, or name it in "ignore".`,
    'no-statements': (detail) =>
      `${detail} sent no statement through the proxies. Check its path and body, and that the service uses the addresses that it is given.`,
    'never-succeeds': (detail) =>
      `A request succeeded in no serial order: ${detail}. Check its path, its body, its "setup" and the initial data.`,
    'no-effect': (detail) =>
      `A request changed no data in any serial order: ${detail}. If that response is a refusal, correct the request or the initial data, and describe refusals in "refusal".`,
    'unordered-write': (detail) =>
      `A statement changed the data outside of every schedule's order: ${detail}. Raise "settleMs" if it is late work. If it is a job, turn its timer off and call it by a request. If it does not matter, name its table or key in "ignore", or a lease in "keep".`,
    'shared-connection': (detail) =>
      `Requests or workers in one process share a connection, so holding one held the other: ${detail}. If the file has "replicas", remove or raise it. Otherwise turn the worker off, and call its job by a request.`,
    'left-plan': (detail) =>
      `${counted(Number(detail), 'schedule', detail)} could not be followed, because the service sent other statements than before. Turn off its random choices and its caches in memory, or set "restart" to true.`,
    'client-timeout': (detail) =>
      `${detail} failed while the search held one of its statements, probably by a timeout of its driver. Raise that timeout for the search, or use a less busy machine.`,
    stuck: (detail) =>
      `${detail} did not end. Look for a deadlock, a lock that is never released or a message that is never acknowledged, or raise "requestTimeoutMs" if the service is only slow.`,
    'invariant-unknown': (detail) =>
      `The invariant gave NULL or no row: ${detail}. Make it give true or false for empty tables too, for example with coalesce.`,
    'not-replayed': (detail) =>
      `Schedule ${detail} ended wrong, but too seldom in its replays. It depends on something that is not ordered, such as a timer or a random number. Read its steps, and search again.`,
    procedure: (detail) =>
      `Several statements run as one step, in a stored routine, a trigger or one query, so races between them were not tried: ${detail}. Test them as separate statements.`,
    uncompared: (detail) =>
      `The requests update ${detail}, but it varies by itself, so a lost update there would not show. Check it with an "invariant", or name it in "ignore".`,
    'unclear-key': (detail) =>
      `A schedule left the key ${detail} as no serial order does. That is harmless if it only counts attempts, generates ids or caches: then name it in "ignore". Otherwise it is a bug.`,
    'unclear-outbox': (detail) =>
      `A schedule left a row of ${detail} as no serial order does. A job polls that table, so the difference may only be its bookkeeping, such as a count of attempts. If so, name the column in "ignore", or write an "invariant".`,
    'unclear-response': (detail) =>
      `Only a race gives this response, and no lock or conditional write explains it: ${detail}. Look for an exception in the service's log, or for data that is half written. If it is an intended refusal, list its code in "tolerate", such as 500.`,
    'pending-work': (detail) =>
      `The requests left work for a job that did not do it in time, so that code was not tested: ${detail}. Shorten the job's period or delay for the search, raise "settleMs" above it, or call the job by a request. If it does not matter, name its table or key in "ignore".`,
    'invariant-unreached': (detail) =>
      `No run wrote what the invariant reads, so it could not fail: ${detail}. If a job does that, shorten its period for the search, or call it by a request. Otherwise check the requests and the invariant.`,
    'nothing-to-order': (detail) =>
      `${detail} is the only request, and no fault gave it another schedule. Add a second request, or a fault in "faults".`,
    'time-limit': (detail) =>
      `The time ran out ${detail === '0' ? 'before the last serial runs' : `with at least ${counted(Number(detail), 'schedule', detail)} left`}. Raise "timeLimitMs", or lower "bound".`,
  },
  replayLeftPlan:
    'The service no longer sends the statements of the recorded schedule. If you have changed it, search again.',
  coverage: {
    bounds: (requests, { replicas, bound }) =>
      `${counted(requests, 'request')} on ${counted(replicas, 'replica')}. Preemptions and faults in one schedule: at most ${bound}.`,
    counts: ({ schedules, serialRuns, searchMs }) =>
      `${counted(schedules, 'schedule')} in ${(searchMs / 1000).toFixed(1)} s, and ${counted(serialRuns, 'serial run')}.`,
    stopped: 'The search stopped at the first violation.',
    wentOn: 'The search went on after this finding, and confirmed no wrong data.',
    refusal: (text) => `Only a race gives this response, which was accepted as a refusal: ${text}`,
    invariant: (invariant) => `The invariant: ${invariant}`,
    compared:
      'There is no invariant, so each outcome was compared with those of the serial orders.',
    noFaults: 'No faults were injected. "faults" in the file adds them.',
    applied: (fault, schedules) =>
      `The fault '${fault}' applied in ${counted(schedules, 'schedule')}.`,
    neverApplied: (fault) => `The fault '${fault}' never applied, so it was not tested.`,
    expireMs: (ms) =>
      `A key, or a message that has a listener, expires only if its TTL is at most ${ms} ms.`,
    pauseMs: (ms) => `A pause lasts ${ms} ms, and as long again while another request waits.`,
    error: (text) => `Without any fault, a request failed after this error of a server: ${text}`,
    repaired: (schedules) =>
      `${counted(schedules, 'schedule')} left wrong data, until background work or a restart repaired it.`,
    servers: (versions) => `Servers: ${versions.join(', ')}.`,
    replay: 'To repeat the schedule:',
  },
  service: serviceEn,
  unseen: {
    always: 'Races in memory between two statements, and calls to servers without a proxy.',
    late: (settleMs) => `Work that begins more than ${settleMs} ms after a response.`,
    otherPeers: 'Connections past the proxies, which this operating system does not show.',
    background: (shape) => `The order of this background statement: ${shape}`,
    uncompared: (names) => `What varies by itself, and was not compared: ${names.join(', ')}.`,
    timesAndTtls:
      'The length of a TTL, the exact moment of a timestamp, generated values in responses, and headers other than the Location of a redirect.',
    beyondInvariant:
      'Wrong rows, keys and responses that the invariant does not check. A search without it compares them all.',
    excused: {
      cache: (name) => `Whether ${name} is filled. It is a cache, so only a stale value counts.`,
      expired: (name) => `The value of ${name} where its TTL had ended, or could have.`,
      attempt: (name) =>
        `What a failed or repeated attempt left in ${name}, since that expires by itself.`,
      heartbeat: (name) =>
        `Changes to ${name}. Only a timer writes it, as for a lease, so it was neither reset nor compared.`,
    },
    timeouts: (pauseMs) =>
      pauseMs === undefined
        ? "What a request does when its wait for a lock times out. The fault 'pause' tries that."
        : `What a request does when its wait for a lock times out after more than ${pauseMs} ms.`,
    wrongRefusal: 'A request that is refused although it should succeed. That needs an invariant.',
  },
}
