/** The handle for issued commands, used by controls that update optimistically. */
export interface SentCommands {
  /** Resolves to false if any of the commands was rejected. */
  readonly isTaken: Promise<boolean>;
}
