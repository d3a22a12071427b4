import { assignFields } from '../../kernel/mutable.ts';
import { mapGet, mapValues } from '../../kernel/persistent-map.ts';
import type { Offset, PartitionId } from '../../kernel/units.ts';
import { changeApplication } from './application.ts';
import { copyConsumed, type Work } from './state/consumer-state.ts';
import { putPartition, seekTo } from './state/put-partition.ts';
import { unblockPartition } from './poison-record.ts';
import { type CommandOutput, changeOutput } from '../command-result.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/** The commands that a user can send to a consumer application. */
export type ConsumerCommand =
  /**
   * Pauses or resumes partitions without leaving the group (KafkaConsumer.pause). Without a list it applies to all
   * partitions, including those assigned later.
   */
  | {
      readonly type: 'pauseConsumer' | 'resumeConsumer';
      readonly commandId: number;
      readonly partitions?: readonly TopicPartition[];
    }
  | {
      readonly type: 'seek';
      readonly commandId: number;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly to: Offset | 'earliest' | 'latest';
    };

export function applyCommand(work: Work, command: ConsumerCommand): void {
  if (command.type === 'seek') return seek(work, command);
  const paused = command.type === 'pauseConsumer';
  const keys = command.partitions?.map(({ topic, partition }) => `${topic}-${partition}`) ?? null;
  if (keys === null) changeApplication(work, { isPaused: paused });
  const parts = mapValues(work.state.partitions).filter(
    (part) => part.paused !== paused && keys?.includes(`${part.topic}-${part.partition}`) !== false,
  );
  for (const part of parts) putPartition(work, assignFields(copyConsumed(part), { paused }));
  const change = paused ? 'paused' : 'resumed';
  const names = parts.map((part) => `${part.topic}-${part.partition}`).join(', ');
  trace(work, command.commandId, changeOutput(change, names, `${change}: ${names || 'no partition'}`));
}

/**
 * Seeks and discards buffered records. Records that poll() already returned are still processed (KafkaConsumer.seek).
 */
function seek(work: Work, { commandId, topic, partition, to }: Extract<ConsumerCommand, { type: 'seek' }>): void {
  const { clientId } = work.state.config;
  const key = `${topic}-${partition}`;
  const part = mapGet(work.state.partitions, key);
  if (part === undefined) {
    const message = `No current assignment for partition ${topic}-${partition}`;
    work.scope.effects.push({
      type: 'trace',
      event: { type: 'CommandRefused', client: clientId, commandId, error: 'IllegalStateException', message },
    });
    return;
  }
  unblockPartition(work, part);
  if (to === 'earliest' || to === 'latest') {
    putPartition(
      work,
      assignFields(copyConsumed(part), { status: 'needsOffset', resetTo: to, fetched: null, notBeforeUs: 0 }),
    );
    return trace(work, commandId, changeOutput('positionMoved', key, `seek ${key} to the ${to} offset`));
  }
  seekTo(work, part, to);
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'PositionReset', client: clientId, topic, partition, offset: to, cause: 'seek', reason: 'seek' },
  });
  trace(work, commandId, changeOutput('positionMoved', key, `seek ${key} to ${to}`));
}

function trace(work: Work, commandId: number, output: CommandOutput): void {
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'CommandDone', client: work.state.config.clientId, commandId, ...output },
  });
}
