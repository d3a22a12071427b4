import type { SentMessage } from '../../projection/focus/focus-view.ts';
import type { RecordFate } from '../../projection/record-fate-view.ts';

export interface MessageStep {
  readonly name:
    | 'sent'
    | 'sentAgain'
    | 'appended'
    | 'replicated'
    | 'committed'
    | 'acknowledged'
    | 'unacknowledged'
    | 'read';
  /** The time since the message was sent, or null if the step has not happened. */
  readonly afterUs: number | null;
}

/** The step that acks changes comes at once, after the leader's append, or after the commit. */
const STEPS_BY_ACKS = {
  0: ['unacknowledged', 'appended', 'replicated', 'committed', 'read'],
  1: ['appended', 'acknowledged', 'replicated', 'committed', 'read'],
  [-1]: ['appended', 'replicated', 'committed', 'acknowledged', 'read'],
} as const;

/** Returns whether a message has left its usual way for good, so that no further step is awaited. */
export function hasEnded({ kind }: RecordFate): boolean {
  return kind === 'lost' || kind === 'failed' || kind === 'deleted';
}

/**
 * Returns the steps of the user's message. It is replicated once every follower in the ISR has it. That step is omitted
 * if the leader has no such follower.
 */
export function messageSteps(
  { atUs, delivery }: Pick<SentMessage, 'atUs' | 'delivery'>,
  { isrSize, acks }: { readonly isrSize: number; readonly acks: -1 | 0 | 1 },
): readonly MessageStep[] {
  const { committedUs, resentUs, acknowledged } = delivery;
  const fetched = delivery.replicatedUs.filter((timeUs) => timeUs <= (committedUs ?? Infinity));
  const times = {
    sent: atUs,
    sentAgain: resentUs,
    appended: delivery.appendedUs,
    replicated: committedUs !== null || fetched.length >= isrSize - 1 ? (fetched.at(-1) ?? null) : null,
    committed: committedUs,
    acknowledged: acknowledged?.atUs ?? null,
    unacknowledged: null,
    read: delivery.readUs,
  };
  const hasFollowers = committedUs === null ? isrSize > 1 : fetched.length > 0;
  return [resentUs === null ? ('sent' as const) : ('sentAgain' as const), ...STEPS_BY_ACKS[acknowledged?.acks ?? acks]]
    .filter((name) => name !== 'replicated' || hasFollowers)
    .filter((name) => !hasEnded(delivery.fate) || times[name] !== null || name === 'unacknowledged')
    .map((name) => {
      const timeUs = times[name];
      return { name, afterUs: timeUs === null ? null : timeUs - atUs };
    });
}
