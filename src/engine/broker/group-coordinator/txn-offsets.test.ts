import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BILLING, Calls, GROUPS, newCoordinator, replicate } from './groups.test-support.ts';
import { requirePartition } from '../state/broker-state.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { txnOffsetCommitRequest } from '../../protocol/generated/txn-offset-commit-request.ts';

const PRODUCER = { producerId: 5, producerEpoch: 0 };

const logEndOf = ({ broker }: Calls) => requirePartition(broker.state, `${GROUPS}-0`).log.logEndOffset;

function writeMarker(calls: Calls, transactionResult: boolean): void {
  const topics = [{ name: GROUPS, partitionIndexes: [0] }];
  calls.send('WriteTxnMarkers', {
    markers: [{ ...PRODUCER, transactionResult, topics, coordinatorEpoch: 0, transactionVersion: 0 }],
  });
}

const STEPS = {
  sendOffsets(calls: Calls) {
    const partitions = [
      { partitionIndex: 0, committedOffset: logEndOf(calls), committedLeaderEpoch: -1, committedMetadata: null },
    ];
    const topics = [{ name: 'orders', topicId: ZERO_UUID, partitions }];
    calls.send(
      'TxnOffsetCommit',
      txnOffsetCommitRequest({ ...PRODUCER, transactionalId: 't', groupId: BILLING, topics }),
    );
  },
  /** A write times out after two waits. */
  wait: (calls: Calls) => calls.advance(3000),
  replicate,
};

const transaction = fc.record({
  steps: fc.array(fc.constantFrom('sendOffsets', 'wait', 'replicate'), { maxLength: 7 }),
  commits: fc.boolean(),
  repeatsMarker: fc.boolean(),
});

test('a group has the offset of the last committed transaction, whichever writes time out or are repeated', async () => {
  await fc.assert(
    fc.property(fc.array(transaction, { maxLength: 3 }), (transactions) => {
      const calls = new Calls(newCoordinator({ 'transaction.partition.verification.enable': 'false' }, [1, 2]));
      let committed = -1;
      for (const { steps, commits, repeatsMarker } of transactions) {
        let sent: number | null = null;
        for (const step of steps) {
          if (step === 'sendOffsets') sent = logEndOf(calls);
          STEPS[step](calls);
        }
        writeMarker(calls, commits);
        replicate(calls);
        if (commits) committed = sent ?? committed;
        expect(calls.committed(true)).toBe(committed);
        if (repeatsMarker) writeMarker(calls, commits);
      }
    }),
  );
});
