/**
 * Mutual challenge-response authentication with a shared secret, which is never sent itself.
 *
 * ```text
 *   dialler                                          listener
 *   hello, with a nonce                    ───────▶
 *                                          ◀───────  challenge, with a nonce
 *   HMAC(secret, 'dialler' and transcript) ───────▶
 *                                          ◀───────  welcome, HMAC(secret, 'listener' and transcript)
 * ```
 *
 * The transcript is the wire version, the role, the cluster, both names and both nonces. So an attacker who
 * captures a proof cannot replay it:
 *
 * - not later, because the nonces are fresh for each link;
 * - not by reflection, because the side is part of the proof;
 * - not under another name or in another cluster.
 *
 * The dialler proves first. So an attacker who connects to a node gets nothing for an offline dictionary
 * attack.
 *
 * The proof authenticates only the start of a link. It encrypts nothing: an on-path attacker can read and
 * change the later frames.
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

/** The handshake parameters that both ends sign. */
interface Transcript {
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
  /** An unpredictable, single-use value. */
  nonce(): string
  /** The string that one side signs, unique to the side, link, names and cluster. */
  signed(side: Side, transcript: Transcript): string
}

const nonceBytes = 24

/** The correct rules. */
export const secretRules: SecretRules = {
  nonce: () => randomBytes(nonceBytes).toString('base64url'),
  // JSON keeps the fields apart. In a plain concatenation, 'ab' + 'c' would equal 'a' + 'bc'.
  signed: (side, transcript) =>
    JSON.stringify([
      'lockstep link',
      side,
      transcript.version,
      transcript.role,
      transcript.cluster,
      transcript.dialler,
      transcript.listener,
      transcript.diallerNonce,
      transcript.listenerNonce,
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

/** Compares two proofs in constant time. */
function isSame(expected: string, given: string | undefined): boolean {
  const [a, b] = [Buffer.from(expected), Buffer.from(given ?? '')]
  return a.length === b.length && timingSafeEqual(a, b)
}

/** The dialler's side of one link. Without a secret it sends a plain hello and expects no proof. */
export class DiallerHandshake {
  readonly hello: Hello
  readonly #key: KeyObject | undefined
  readonly #rules: SecretRules
  #transcript: Transcript | undefined

  constructor(hello: Hello, key: KeyObject | undefined, rules: SecretRules = secretRules) {
    this.hello = key === undefined ? hello : { ...hello, nonce: rules.nonce() }
    this.#key = key
    this.#rules = rules
  }

  /** Responds to the first challenge. Returns `undefined` for any other frame. */
  respond(frame: unknown): Proof | undefined {
    const { hello } = this
    if (this.#key === undefined || this.#transcript !== undefined) return undefined
    if (!v.is(ChallengeSchema, frame)) return undefined
    if (hello.role !== 'control' && frame.id !== hello.to) return undefined
    this.#transcript = transcriptOf(hello, frame)
    return {
      type: 'proof',
      proof: proofOf(this.#key, this.#rules.signed('dialler', this.#transcript)),
    }
  }

  /**
   * Returns whether the sender of a welcome has proven that it knows the secret. Always true
   * without a secret.
   */
  isProven({ proof }: Welcome): boolean {
    if (this.#key === undefined) return true
    if (this.#transcript === undefined) return false
    return isSame(proofOf(this.#key, this.#rules.signed('listener', this.#transcript)), proof)
  }
}

/** The listener's side of one link. It needs a hello with a nonce. */
export class ListenerHandshake {
  readonly challenge: Challenge
  readonly #key: KeyObject
  readonly #rules: SecretRules
  readonly #transcript: Transcript

  constructor(id: string, hello: Hello, key: KeyObject, rules: SecretRules = secretRules) {
    this.challenge = { type: 'challenge', id, nonce: rules.nonce() }
    this.#key = key
    this.#rules = rules
    this.#transcript = transcriptOf(hello, this.challenge)
  }

  /** Returns whether a frame proves that the dialler knows the secret. */
  verify(frame: unknown): boolean {
    const expected = proofOf(this.#key, this.#rules.signed('dialler', this.#transcript))
    return v.is(ProofSchema, frame) && isSame(expected, frame.proof)
  }

  /** The proof of this side. Send it only to an authenticated dialler. */
  get proof(): string {
    return proofOf(this.#key, this.#rules.signed('listener', this.#transcript))
  }
}

function transcriptOf(hello: Hello, challenge: Challenge): Transcript {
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

/** The messages for authentication failures, by code. */
export const authMessages = {
  'secret-needed':
    'this node has a secret: connect with the same one, by --secret-file or the option `secret`',
  'no-secret':
    'you expect a secret, but this node has none. Start the node with the same --secret-file, or connect without a secret',
  'wrong-secret': 'the two ends have different secrets. Give both ends the same --secret-file',
  unproven:
    'no proof of the secret arrived in time. Try again, or give the other end the same --secret-file',
} as const

/** The dialler's error message for a welcome without a valid proof. */
export const unprovenWelcome =
  'the other end did not prove that it knows the secret, so nothing was sent to it. Check the address, and start the node with the same --secret-file'
