import { describe, expect, test } from 'vitest';
import { newTraceChecker } from './checker.ts';
import {
  acknowledged,
  appends,
  check,
  elected,
  highWatermark,
  leads,
  on,
  type HostEvent,
} from './check.test-support.ts';

const RETRIED_CRC = 7;

/** Appends the batch of two records that the producer sent twice. */
function appendsRetried(brokerId: number, leaderEpoch: number, baseOffset: number): HostEvent {
  const [host, event] = appends(brokerId, leaderEpoch, baseOffset, RETRIED_CRC);
  return [host, 'sentCrc' in event && 'role' in event ? { ...event, logEndOffset: baseOffset + 2 } : event];
}

describe('a replica that has a retried batch at offsets 0 and 1, where the leader has it at 1 and 2,', () => {
  const WRITTEN = [
    elected(2, 0, [1, 2], 'newPartition'),
    leads(2, 0, 0, [1, 2]),
    appendsRetried(2, 0, 0),
    elected(1, 1, [1]),
    leads(1, 1, 0, [1]),
    appends(1, 1, 0),
    appendsRetried(1, 1, 1),
  ];
  const COMMITTED = [...WRITTEN, highWatermark(1, 1, 3, 'leader', 0), acknowledged(1, -1, RETRIED_CRC)];
  const TAKEOVER = [elected(2, 2, [2], 'unclean'), leads(2, 2, 2, [2])];

  test('loses the acknowledged batch in an unclean election', () => {
    expect(check([...COMMITTED, ...TAKEOVER])).toEqual({ violations: [], losses: ['unclean election from 1'] });
  });

  test('must not join the ISR', () => {
    const request = { ...on(1), leaderEpoch: 1, change: 'expand', replicas: [2], isr: [1, 2] } as const;
    const { violations } = check([...COMMITTED, ['b1', { type: 'IsrChangeRequested', ...request }]]);
    expect(violations).toEqual(['isr-has-committed-records']);
  });

  test.each([
    ['before', [acknowledged(1, 1, RETRIED_CRC), ...TAKEOVER]],
    ['after', [...TAKEOVER, acknowledged(1, 1, RETRIED_CRC)]],
  ])('loses a batch with acks=1 that is acknowledged %s it takes over', (_, lines) => {
    const checker = newTraceChecker();
    check([...WRITTEN, ...lines], {}, checker);
    expect(checker.checkerState.permittedLosses).toMatchObject([{ fromOffset: 1, recordCount: 2 }]);
  });
});
