import { expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import { violationsOf, lossesOf, newTraceChecker, observe } from './checker.ts';

type HostEvent = readonly [host: string, event: TraceRecord['event']];

const SEGMENT = 'orders-0/00000000000000000000.log';
const PART = { topic: 'orders', partition: 0 };
const REPLICA = { brokerId: 1, ...PART };
const POWERED_OFF: HostEvent = [
  'b1',
  { type: 'PoweredOff', lostBytes: 0, lostFiles: [], lostFileBytes: [], tornFiles: [] },
];

const corrupted = (path = SEGMENT, host = 'b1'): HostEvent => [
  host,
  { type: 'PageCorrupted', path, page: 0, position: 65 },
];
const recovered = (logEndOffset: number, cutReason: 'crc' | 'none'): HostEvent => [
  'b1',
  {
    type: 'LogRecovered',
    ...REPLICA,
    logEndOffset,
    discardedBytes: cutReason === 'none' ? 0 : 70,
    segments: [0],
    cutReason,
    indexProblems: [],
  },
];
const leads = (leaderEpoch: number): HostEvent => [
  'b1',
  { type: 'BecameLeader', ...REPLICA, topicId: 'first', leaderEpoch, isr: [1], logEndOffset: 0, highWatermark: 0 },
];
const CUT_AT_BAD_BATCH = recovered(0, 'crc');

/** Applies faults to broker 1, which has the only copy of an acknowledged record, and re-elects it. */
function resultAfter(faults: readonly HostEvent[]): { readonly violations: string[]; readonly losses: string[] } {
  const batch = { baseOffset: 0, sentCrc: 100 };
  const lines: readonly HostEvent[] = [
    ...[1, 2].map((brokerId): HostEvent => [
      `b${brokerId}`,
      { type: 'BrokerStarting', brokerId, cleanShutdownFound: true, logCount: 1 },
    ]),
    leads(0),
    [
      'b1',
      {
        type: 'RecordsAppended',
        ...REPLICA,
        ...batch,
        role: 'leader',
        leaderEpoch: 0,
        logEndOffset: 1,
        sizeBytes: 70,
        batchCrc: 100,
        producer: null,
      },
    ],
    [
      'b1',
      { type: 'HighWatermarkAdvanced', ...REPLICA, role: 'leader', leaderEpoch: 0, highWatermark: 1, previous: 0 },
    ],
    [
      'p',
      {
        type: 'RecordsAcknowledged',
        client: 'p',
        ...PART,
        ...batch,
        acks: -1,
        recordCount: 1,
        values: ['v'],
        nodeId: 1,
      },
    ],
    ...faults,
    leads(1),
  ];
  const checker = newTraceChecker();
  lines.forEach(([host, event], i) =>
    observe(checker, { id: { atUs: i, host, step: i } as unknown as TraceRecord['id'], host, event }),
  );
  return {
    violations: violationsOf(checker).map((one) => one.invariant),
    losses: lossesOf(checker).map((one) => one.kind),
  };
}

test.each<[string, readonly HostEvent[]]>([
  ['a kill', [corrupted()]],
  ['a power cut', [POWERED_OFF, corrupted()]],
  ['a kill, in a second log dir', [corrupted(`data-2/${SEGMENT}`)]],
])('attributes records truncated at a corrupt page after %s to corruption', (_, faults) => {
  expect(resultAfter([...faults, CUT_AT_BAD_BATCH])).toEqual({ violations: [], losses: ['corruption on disk'] });
});

test.each<[string, readonly HostEvent[]]>([
  ['of another broker', [corrupted(SEGMENT, 'b2'), CUT_AT_BAD_BATCH]],
  ['of another partition', [corrupted(`my-${SEGMENT}`), CUT_AT_BAD_BATCH]],
  ['of an index', [corrupted('orders-0/00000000000000000000.index'), CUT_AT_BAD_BATCH]],
  ['of another segment', [corrupted('orders-0/00000000000000000007.log'), CUT_AT_BAD_BATCH]],
  ['that recovery did not stop at', [corrupted(), recovered(0, 'none')]],
  ['that an earlier recovery has read', [corrupted(), recovered(1, 'none'), CUT_AT_BAD_BATCH]],
])('does not excuse a loss by a corrupt page %s', (_, faults) => {
  expect(resultAfter(faults)).toEqual({ violations: ['acknowledged-records'], losses: [] });
});

test('reports the records in a gap that a power cut left between two segments', () => {
  const recovery = { logEndOffset: 1, discardedBytes: 0, segments: [0, 1], gapStarts: [0], indexProblems: [] };
  expect(
    resultAfter([
      ['b1', { type: 'PoweredOff', lostBytes: 70, lostFiles: [SEGMENT], lostFileBytes: [70], tornFiles: [] }],
      ['b1', { type: 'LogRecovered', ...REPLICA, ...recovery, cutReason: 'none' }],
    ]),
  ).toEqual({ violations: [], losses: ['power cut of every in-sync copy'] });
});
