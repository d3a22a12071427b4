/** Why a run is unavailable: it was replaced, it never started, its Worker crashed, or another process serves it. */
export type UnavailableReason = 'replaced' | 'notStarted' | 'died' | 'served';

/** The error with which `requestRun` rejects. The UI has a message for each reason. */
export class RunUnavailableError extends Error {
  readonly reason: UnavailableReason;

  constructor(reason: UnavailableReason) {
    super(`The run is no longer available: ${reason}.`);
    this.reason = reason;
  }
}
