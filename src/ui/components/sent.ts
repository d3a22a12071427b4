/** Commands that were given, for a control that shows their effect before the run does. */
export interface Sent {
  /** False where the run has refused one of them. */
  readonly isTaken: Promise<boolean>;
}
