/** Reports a failed download to the user, and resolves when they press Retry. */
export type RetryPrompt = (error: unknown) => Promise<void>;

let prompt: RetryPrompt | null = null;

/** Sets how this thread reaches the user. Without a prompt, as in Node, a failed download is an error. */
export function setRetryPrompt(next: RetryPrompt | null): void {
  prompt = next;
}

/** Resolves when the user wants to try a failed download again. */
export async function waitForRetry(error: unknown): Promise<void> {
  if (prompt === null) throw error;
  await prompt(error);
}

/**
 * Downloads a part of the page, and tries again whenever the user presses Retry. To the caller a failure looks like a slow
 * network, so it loses no state and needs no error handling. `load` must do nothing but download.
 */
export async function download<Part>(load: () => Promise<Part>): Promise<Part> {
  for (;;) {
    try {
      return await load();
    } catch (error) {
      await waitForRetry(error);
    }
  }
}
