import { UsageError } from '../terminal/usage.ts'

/** A backup that cannot be saved, or a file that is not a complete backup. The message says what is wrong. */
export class BackupError extends UsageError {}
