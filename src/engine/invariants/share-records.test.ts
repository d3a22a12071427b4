import { check, on, type HostEvent } from './check.test-support.ts';
import type { RecordStateCause, RecordState } from '../broker/shares/share-partition.ts';
import type { OnSharePartition } from '../broker/shares/trace.ts';
import type { InvariantId } from './invariant.ts';
import { it, expect } from 'vitest';

/** Broker n leads in epoch n. */
const at = (brokerId: number): OnSharePartition => ({ ...on(brokerId), groupId: 'workers', leaderEpoch: brokerId });
const reset: HostEvent = ['b1', { type: 'ShareStateReset', ...at(1), startOffset: 0 }];
const moved: HostEvent = ['b1', { type: 'ShareStartOffsetMoved', ...at(1), startOffset: 1 }];
const loaded = (id: number): HostEvent => [
  `b${id}`,
  { type: 'SharePartitionLoaded', ...at(id), startOffset: 0, records: [] },
];
const changed = (id: number, cause: RecordStateCause, state: RecordState): HostEvent => [
  `b${id}`,
  {
    type: 'ShareRecordsChanged',
    ...at(id),
    firstOffset: 0,
    lastOffset: 0,
    cause,
    state,
    deliveryCount: 1,
    memberId: 'm',
    clientId: 'c',
    lockMs: 0,
  },
];
const fetched = (id: number): HostEvent => changed(id, 'fetch', 'acquired');
const accepted = (id: number): HostEvent => changed(id, 'accept', 'acknowledged');
const released = changed(1, 'release', 'available');

it.each<[string, HostEvent[], InvariantId[]]>([
  ['a second holder', [fetched(1)], ['one-holder-a-record']],
  ['a delivery after a release', [released, fetched(1)], []],
  [
    'a delivery by the next leader after an acceptance',
    [accepted(1), loaded(2), fetched(2)],
    ['acknowledged-not-redelivered'],
  ],
  ['a delivery after a reset', [accepted(1), reset, loaded(2), fetched(2)], []],
  ['a delivery by a deposed leader', [released, loaded(2), fetched(2), accepted(2), fetched(1)], []],
  ['a start offset past a released record', [released, moved], ['share-start-skips-nothing']],
  ['a start offset past an accepted record', [accepted(1), moved], []],
])('the invariants of share groups judge %s', (_, events, violations) => {
  expect(check([reset, loaded(1), fetched(1), ...events]).violations).toEqual(violations);
});
