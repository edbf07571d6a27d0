/** A campaign as the page shows it. A server lists these at `/campaigns`. */
export interface CampaignCard {
  readonly name: string
  readonly lab: string
  readonly flaws: readonly string[]
  /** `silent` means that the campaign should run, but has saved nothing for a while. */
  readonly state: 'running' | 'silent' | 'stopped' | 'failed' | 'done'
  readonly runs: number
  readonly runsPlanned: number
  /** Runs on which the checkers could not decide. */
  readonly runsUnknown: number
  readonly runsPerSecond: number
  /** The rarest comes first. */
  readonly marks: readonly { readonly mark: string; readonly count: number }[]
  readonly failures: readonly FailureCard[]
}

/** One checker's violations with a common cause. `text` and `link` describe one example. */
export interface FailureCard {
  readonly by: string
  readonly cause: string
  readonly count: number
  readonly firstSeed: number
  readonly text: string
  /** `text` in Chinese. Without it the page tries the phrasebook. */
  readonly zh?: string | undefined
  readonly link: string
  readonly isShrunk: boolean
}
