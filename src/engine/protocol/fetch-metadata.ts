import { MAX_INT } from '../kernel/units.ts';

/** The session id of a Fetch request that has no session (FetchMetadata, KIP-227). */
export const NO_SESSION = 0;
/** Marks a full fetch that requests a new session and closes any existing one. */
export const INITIAL_SESSION_EPOCH = 0;
/** Marks a full fetch that closes any existing session without requesting a new one. */
export const FINAL_SESSION_EPOCH = -1;

export function isFullFetch(sessionEpoch: number): boolean {
  return sessionEpoch === INITIAL_SESSION_EPOCH || sessionEpoch === FINAL_SESSION_EPOCH;
}

/** Returns the next session epoch, wrapping from MAX_INT to 1. The final epoch does not advance. */
export function nextSessionEpoch(sessionEpoch: number): number {
  if (sessionEpoch < 0) return FINAL_SESSION_EPOCH;
  return sessionEpoch === MAX_INT ? 1 : sessionEpoch + 1;
}
