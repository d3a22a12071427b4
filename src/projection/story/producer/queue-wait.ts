import { readyAtUs } from '../../../engine/client/producer/drain.ts';
import { mayDrain } from '../../../engine/client/producer/idempotence.ts';
import type { ProducerBatch, ProducerState } from '../../../engine/client/producer/producer-state.ts';
import { leaderOf } from '../../../engine/client/shared/metadata.ts';
import { partitionName } from '../../../engine/kernel/partition-name.ts';
import type { InstantUs } from '../../../engine/kernel/units.ts';
import { canSend } from '../../../engine/network-client/connect-node.ts';
import { isReady } from '../../../engine/network-client/network-client.ts';
import type { Wait } from '../../producer/sender-view.ts';

/** Returns what keeps the first batch of a queue from being sent. */
export function waitOf(state: ProducerState, queue: readonly ProducerBatch[], nowUs: InstantUs): Wait | null {
  const [first] = queue;
  if (first === undefined) return null;
  const untilUs = readyAtUs({ state }, queue);
  if (untilUs >= nowUs)
    return first.attempts > 0 ? { kind: 'backoff', untilUs } : { kind: 'linger', sinceUs: first.createdUs, untilUs };
  const key = partitionName(first.topic, first.partition);
  const leader = leaderOf(state.metadata, first.topic, first.partition);
  const manager = state.transactionManager;
  if (leader === null) return { kind: 'noLeader' };
  if (manager !== null && manager.producerId < 0) return { kind: 'producerId' };
  if (manager !== null && manager.transactionalId !== null && !manager.addedPartitions.includes(key))
    return { kind: 'transaction' };
  if (state.muted.includes(key) || (manager !== null && !mayDrain(manager, first))) return { kind: 'turn' };
  if (!isReady(state.net, leader.nodeId)) return { kind: 'connection' };
  // With room for a request, only one to the transaction coordinator holds a ready batch back.
  return { kind: canSend(state.net, leader.nodeId) ? 'transaction' : 'broker' };
}
