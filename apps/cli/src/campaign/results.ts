import type { Campaign } from './records.ts'

/** A store of campaigns, by name. */
export interface Results {
  names(): Promise<readonly string[]>
  load(name: string): Promise<Campaign | undefined>
  /** Makes this process the only coordinator of a campaign. Returns `undefined` while another one is alive. */
  claim(name: string): Promise<Claim | undefined>
  /** The stop flag is stored apart from the campaign, so that `save` cannot overwrite it. */
  setStop(name: string, isWanted: boolean): Promise<void>
  isStopWanted(name: string): Promise<boolean>
  close(): Promise<void>
}

/** The right to write one campaign. */
export interface Claim {
  /** Replaces the whole campaign atomically. Returns false, and saves nothing, if another coordinator took over. */
  save(campaign: Campaign): Promise<boolean>
  release(): Promise<void>
}
