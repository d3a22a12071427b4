/** The machines may be this many sync points ahead, so that they and the history work at the same time. */
export const MAX_UNCHECKED_SYNC_POINTS = 2;

/**
 * Counts the sync points that the history Worker has not reached. The page draws the history, so machines that ran far
 * ahead of it would delay every command, pause and panel.
 */
export class HistoryBacklog {
  private count = 0;
  private wake: (() => void) | null = null;

  add(): void {
    this.count += 1;
  }

  remove(): void {
    this.count -= 1;
    if (this.count <= MAX_UNCHECKED_SYNC_POINTS) this.wake?.();
  }

  /** Ends all waiting, because the history will not answer any more. */
  abandon(): void {
    this.count = -Infinity;
    this.wake?.();
  }

  /** Resolves once the machines may go on. */
  async untilShort(): Promise<void> {
    if (this.count > MAX_UNCHECKED_SYNC_POINTS) await new Promise<void>((resolve) => (this.wake = resolve));
  }
}
