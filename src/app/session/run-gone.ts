/** Why a run is unavailable: it was replaced, it never started, or its Worker crashed. */
export type GoneReason = 'replaced' | 'notStarted' | 'died';

/** The error with which `requestRun` rejects. The UI has a message for each reason. */
export class RunGone extends Error {
  readonly reason: GoneReason;

  constructor(reason: GoneReason) {
    super(`The run is gone: ${reason}.`);
    this.reason = reason;
  }
}
