import { committedTopics, memberFields } from './group-moves.ts';
import { LONG_MS, UNKNOWN_PRODUCER_ID, type Model, type Moves, type Producer } from './model.ts';
import { PREFIX } from './transcript.ts';

function producerFields(m: Model): { transactionalId: string; producerId: number; producerEpoch: number } {
  const { transactionalId, producerId, producerEpoch } = m.producer;
  return {
    transactionalId: transactionalId ?? m.usually(`${PREFIX}unknown`, ''),
    producerId: m.usually(producerId, producerId, UNKNOWN_PRODUCER_ID),
    producerEpoch: Math.max(0, m.near(producerEpoch)),
  };
}

function learnEpoch(producer: Producer): (response: { producerId?: number; producerEpoch?: number }) => void {
  return ({ producerId = -1, producerEpoch = -1 }) => {
    if (producerId >= 0) Object.assign(producer, { producerId, producerEpoch });
  };
}

/** The requests of transactional producers and of the tools that inspect them. */
export const TRANSACTION_MOVES: Moves = {
  InitProducerId: (m) => ({
    ...(m.oddity > 0 && m.flip() ? producerFields(m) : { producerId: -1, producerEpoch: m.usually(-1, 0) }),
    transactionalId: m.usually(m.producer.transactionalId, ''),
    transactionTimeoutMs: m.usually(LONG_MS, 0, 2 * LONG_MS, 9 * LONG_MS),
    learn: learnEpoch(m.producer),
  }),
  AddPartitionsToTxn: (m, version) => {
    const fields = producerFields(m);
    const topics = [{ name: m.topic(), partitions: m.some(() => m.partition()) }];
    if (version >= 4) return { transactions: [{ ...fields, verifyOnly: m.below(3) === 0, topics }] };
    return {
      v3AndBelowTransactionalId: fields.transactionalId,
      v3AndBelowProducerId: fields.producerId,
      v3AndBelowProducerEpoch: fields.producerEpoch,
      v3AndBelowTopics: topics,
    };
  },
  AddOffsetsToTxn: (m) => ({ ...producerFields(m), groupId: m.group() }),
  TxnOffsetCommit: (m) => ({
    ...producerFields(m),
    ...memberFields(m),
    ...((m.member.memberId === '' || m.flip()) && {
      generationId: m.usually(-1, 1),
      memberId: '',
      groupInstanceId: null,
    }),
    topics: committedTopics(m),
  }),
  EndTxn: (m) => ({ ...producerFields(m), committed: m.flip(), learn: learnEpoch(m.producer) }),
  WriteTxnMarkers: (m) => {
    const { producerId, producerEpoch } = m.producer;
    const topics = [{ name: m.topic(), partitionIndexes: [m.partition()] }];
    // A higher epoch would fence the real coordinator, whose transaction would then never end.
    return {
      markers: [
        {
          producerId,
          producerEpoch: m.usually(producerEpoch, 0),
          transactionResult: m.flip(),
          topics,
          coordinatorEpoch: m.usually(0, -1),
          transactionVersion: m.below(3),
        },
      ],
    };
  },
  DescribeTransactions: (m) => ({ transactionalIds: m.some(() => producerFields(m).transactionalId) }),
  ListTransactions: (m) => ({
    stateFilters: m.pick([], [], ['Ongoing'], ['Empty', 'CompleteAbort', 'ongoing']),
    producerIdFilters: m.usually([], [m.producer.producerId]),
    durationFilter: m.usually(-1, LONG_MS),
    transactionalIdPattern: m.pick(null, '', '.*-t', 't', '('),
  }),
};
