/** Why a run cannot be handed out: another one took its place, it never stood, or its Worker died. */
export type GoneReason = 'replaced' | 'notStarted' | 'died';

/** What `requestRun` rejects with; the page has the words for each reason. */
export class RunGone extends Error {
  readonly reason: GoneReason;

  constructor(reason: GoneReason) {
    super(`The run is gone: ${reason}.`);
    this.reason = reason;
  }
}
