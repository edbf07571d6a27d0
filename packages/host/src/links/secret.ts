/**
 * The two ends of a link prove to each other that they know the same secret. The secret itself is
 * never sent.
 *
 * ```text
 *   dialler                                          listener
 *   hello, with a nonce                    ───────▶
 *                                          ◀───────  challenge, with a nonce
 *   HMAC(secret, 'dialler' and all facts)  ───────▶
 *                                          ◀───────  welcome, HMAC(secret, 'listener' and all facts)
 * ```
 *
 * The facts are the wire's version, the role, the cluster, both names and both nonces. So an
 * attacker who overhears a proof cannot use it:
 *
 * - not later, because the nonces are drawn for one link;
 * - not on the way back, because the side is part of the proof;
 * - not under another name or in another cluster.
 *
 * The dialler proves first. So a stranger who connects to a node gets nothing to test passwords on.
 *
 * The proof says who is at the other end when a link begins. It encrypts nothing: an attacker on
 * the way can read and change the later frames.
 */
import {
  createHmac,
  createSecretKey,
  type KeyObject,
  randomBytes,
  timingSafeEqual,
} from 'node:crypto'
import * as v from 'valibot'
import { HostError } from '../host-error.ts'
import {
  type Challenge,
  ChallengeSchema,
  type Hello,
  type Proof,
  ProofSchema,
  type Welcome,
} from './wire.ts'

/** One end of a link. */
type Side = 'dialler' | 'listener'

/** The facts that both ends of a link must agree on. */
interface HandshakeFacts {
  readonly version: number
  readonly role: Hello['role']
  readonly cluster: string
  /** The name of the dialling side. A control link has none. */
  readonly dialler: string
  readonly listener: string
  readonly diallerNonce: string
  readonly listenerNonce: string
}

/** The decisions that make a proof useless to an attacker. Tests replace them one by one. */
export interface SecretRules {
  /** A number that is used once and that nobody can predict. */
  nonce(): string
  /**
   * The text that one side signs. No other side, link, name or cluster ever signs the same text.
   */
  signed(side: Side, facts: HandshakeFacts): string
}

const nonceBytes = 24

/** The correct rules. */
export const secretRules: SecretRules = {
  nonce: () => randomBytes(nonceBytes).toString('base64url'),
  // JSON keeps the fields apart. In a plain concatenation, 'ab' + 'c' would equal 'a' + 'bc'.
  signed: (side, facts) =>
    JSON.stringify([
      'lockstep link',
      side,
      facts.version,
      facts.role,
      facts.cluster,
      facts.dialler,
      facts.listener,
      facts.diallerNonce,
      facts.listenerNonce,
    ]),
}

/**
 * Turns a secret into a key that logs do not print. White space around it does not count, so a file's content
 * means the same with or without its line break.
 *
 * @throws `HostError` with code `bad-secret` if the secret is empty.
 */
export function secretKey(secret: string | undefined): KeyObject | undefined {
  if (secret === undefined) return undefined
  const text = secret.trim()
  if (text !== '') return createSecretKey(text, 'utf8')
  throw new HostError(
    'bad-secret',
    'the secret is empty. Give a secret that nobody can guess, such as 32 random bytes in hex, or give none.',
  )
}

function proofOf(key: KeyObject, text: string): string {
  return createHmac('sha256', key).update(text).digest('base64url')
}

/** Compares two proofs. The time does not depend on where they differ. */
function isSame(expected: string, given: string | undefined): boolean {
  const [a, b] = [Buffer.from(expected), Buffer.from(given ?? '')]
  return a.length === b.length && timingSafeEqual(a, b)
}

/** The dialler's side of one link. Without a secret it sends a plain hello and expects no proof. */
export class DiallerHandshake {
  readonly hello: Hello
  readonly #key: KeyObject | undefined
  readonly #rules: SecretRules
  #facts: HandshakeFacts | undefined

  constructor(hello: Hello, key: KeyObject | undefined, rules: SecretRules = secretRules) {
    this.hello = key === undefined ? hello : { ...hello, nonce: rules.nonce() }
    this.#key = key
    this.#rules = rules
  }

  /** Answers the first challenge. Returns `undefined` for any other frame. */
  answer(frame: unknown): Proof | undefined {
    const { hello } = this
    if (this.#key === undefined || this.#facts !== undefined) return undefined
    if (!v.is(ChallengeSchema, frame)) return undefined
    if (hello.role !== 'control' && frame.id !== hello.to) return undefined
    this.#facts = factsOf(hello, frame)
    return { type: 'proof', proof: proofOf(this.#key, this.#rules.signed('dialler', this.#facts)) }
  }

  /**
   * Returns whether the sender of a welcome has proven that it knows the secret. Always true
   * without a secret.
   */
  isProven({ proof }: Welcome): boolean {
    if (this.#key === undefined) return true
    if (this.#facts === undefined) return false
    return isSame(proofOf(this.#key, this.#rules.signed('listener', this.#facts)), proof)
  }
}

/** The listener's side of one link. It needs a hello with a nonce. */
export class ListenerHandshake {
  readonly challenge: Challenge
  readonly #key: KeyObject
  readonly #rules: SecretRules
  readonly #facts: HandshakeFacts

  constructor(id: string, hello: Hello, key: KeyObject, rules: SecretRules = secretRules) {
    this.challenge = { type: 'challenge', id, nonce: rules.nonce() }
    this.#key = key
    this.#rules = rules
    this.#facts = factsOf(hello, this.challenge)
  }

  /** Returns whether a frame proves that the dialler knows the secret. */
  takes(frame: unknown): boolean {
    const expected = proofOf(this.#key, this.#rules.signed('dialler', this.#facts))
    return v.is(ProofSchema, frame) && isSame(expected, frame.proof)
  }

  /** The proof of this side. Send it only to a dialler that has proven itself. */
  get proof(): string {
    return proofOf(this.#key, this.#rules.signed('listener', this.#facts))
  }
}

function factsOf(hello: Hello, challenge: Challenge): HandshakeFacts {
  return {
    version: hello.version,
    role: hello.role,
    cluster: hello.cluster,
    dialler: hello.role === 'control' ? '' : hello.id,
    listener: challenge.id,
    diallerNonce: hello.nonce ?? '',
    listenerNonce: challenge.nonce,
  }
}

/** The texts of refusals that concern the secret, by code. */
export const secretTexts = {
  'secret-needed':
    'this node has a secret: connect with the same one, by --secret-file or the option `secret`',
  'no-secret':
    'you expect a secret, but this node has none. Start the node with the same --secret-file, or connect without a secret',
  'wrong-secret': 'the two ends have different secrets. Give both ends the same --secret-file',
  unproven:
    'no proof of the secret arrived in time. Try again, or give the other end the same --secret-file',
} as const

/** The report of a dialler about a welcome without a valid proof. */
export const unprovenWelcome =
  'the other end did not prove that it knows the secret, so nothing was sent to it. Check the address, and start the node with the same --secret-file'
