import { expect, test } from 'vitest';
import { replicatedCluster } from '../../simulation/replicated-cluster.test-support.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { inputsOf } from './processing-inputs.ts';

test('the late report of a deposed coordinator does not end the open transaction', () => {
  const run = replicatedCluster({});
  const endingsOf = (event: TraceRecord['event']) => inputsOf({ event } as TraceRecord, run.player.world);
  run.issue({ type: 'createTopic', topic: 'invoices' });
  const producerConfigs = { 'transactional.id': 'billing' };
  run.issue({
    type: 'addProcessor',
    name: 'processor',
    config: { topic: 'orders', outputTopic: 'invoices', group: 'billing', producerConfigs },
  });
  const decided = run.next('TransactionStateChanged', { state: 'PrepareCommit' });
  expect(endingsOf(decided)).toHaveLength(1);

  // Both followers have CompleteCommit, but their next Fetch requests reach a paused leader.
  for (let i = 0; i < 2; i++) run.next('RecordsAppended', { topic: '__transaction_state', role: 'follower' });
  run.each('pauseProcess', decided.host);
  run.next('TransactionStateChanged', { state: 'Ongoing' });
  run.each('resumeProcess', decided.host);
  expect(endingsOf(run.next('TransactionStateChanged', { host: decided.host, state: 'CompleteCommit' }))).toEqual([]);
});
