import type { SentMessage } from '../../projection/focus/focus-view.ts';
import type { JourneyStep } from '../../projection/clients/panel-view.ts';

const MESSAGE_STEPS = ['sent', 'appended', 'replicated', 'committed', 'read'] as const;

export interface MessageStep {
  readonly name: (typeof MESSAGE_STEPS)[number];
  /** The time since the message was sent, or null if the step has not happened. */
  readonly afterUs: number | null;
}

/**
 * Reduces a record's journey to five steps. The record is replicated once every follower in the ISR has it. That step
 * is omitted if the leader has no such follower.
 */
export function messageSteps({ atUs, journey: { steps } }: SentMessage, isrSize: number): readonly MessageStep[] {
  const timeOf = (type: JourneyStep['type']): number | undefined => steps.find((step) => step.type === type)?.atUs;
  const committed = timeOf('committed');
  const fetched = steps.filter(
    (step) => step.type === 'appended' && step.role === 'follower' && step.atUs <= (committed ?? Infinity),
  );
  const times = {
    sent: atUs,
    appended: timeOf('appended'),
    replicated: committed !== undefined || fetched.length >= isrSize - 1 ? fetched.at(-1)?.atUs : undefined,
    committed,
    read: timeOf('read'),
  };
  const hasFollowers = committed === undefined ? isrSize > 1 : fetched.length > 0;
  return MESSAGE_STEPS.filter((name) => name !== 'replicated' || hasFollowers).map((name) => {
    const time = times[name];
    return { name, afterUs: time === undefined ? null : time - atUs };
  });
}
