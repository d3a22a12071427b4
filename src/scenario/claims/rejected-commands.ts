import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Claim } from '../../engine/world/claim.ts';
import type { ClaimContext } from './claim-context.ts';

/** A command that had no effect, because the world or Kafka rejected it. */
export interface RejectedCommand {
  readonly atUs: InstantUs;
  /** The command type. It is `createTopic` for a topic in the scenario's setup. */
  readonly command: string;
  /** The world's reason, or Kafka's error and message. */
  readonly reason: string;
  /** Kafka's error name, or null if the world rejected the command. */
  readonly error: string | null;
}

/** Returns all rejected commands so far, in time order. */
export function rejectedCommands({
  rejections,
  trace,
  world,
}: Pick<ClaimContext, 'rejections' | 'trace' | 'world'>): readonly RejectedCommand[] {
  const plain = rejections.map(({ atUs, command, reason }): RejectedCommand => ({
    atUs,
    command: command.type,
    reason,
    error: null,
  }));
  const byKafka = trace.flatMap(({ id, event }): RejectedCommand[] =>
    event.type === 'CommandRefused'
      ? [
          {
            atUs: id.atUs,
            command: world.commands[event.commandId]?.command.type ?? 'createTopic',
            reason: `${event.error}: ${event.message}`,
            error: event.error,
          },
        ]
      : [],
  );
  return [...plain, ...byKafka].sort((a, b) => a.atUs - b.atUs);
}

/** Returns whether a claim expects this rejection. */
export function isExpected(refused: RejectedCommand, claims: readonly Claim[]): boolean {
  return claims.some((claim) => {
    if (claim.type === 'commandRefused')
      return claim.command === refused.command && refused.reason.includes(claim.because ?? '');
    return claim.type === 'refused' && claim.error === refused.error;
  });
}
