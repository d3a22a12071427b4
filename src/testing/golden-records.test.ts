import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  groupRecord,
  offsetRecord,
  readGroupRecord,
  readOffsetRecord,
  readRecordKey,
} from '../engine/broker/group-coordinator/group-records.ts';
import {
  copyGroup,
  membersOf,
  newGroup,
  putMember,
  type CommittedOffset,
  type Group,
  type GroupMember,
} from '../engine/broker/groups/group.ts';
import { readTransactions, transactionRecord } from '../engine/broker/transaction-coordinator/transaction-records.ts';
import type { Transit } from '../engine/broker/transactions/transaction.ts';
import { mapValues } from '../engine/kernel/persistent-map.ts';
import { buildBatch, type RecordToWrite } from '../engine/protocol/record-batch.ts';
import { codecs } from '../runtime/compression/loaded-codecs.ts';

/** Bytes are hex-encoded. */
interface RecordedMember extends Pick<
  GroupMember,
  'memberId' | 'groupInstanceId' | 'clientId' | 'clientHost' | 'rebalanceTimeoutMs' | 'sessionTimeoutMs'
> {
  readonly subscription: string;
  readonly assignment: string;
}

type Recorded = { readonly key: string; readonly value: string } & (
  | { readonly kind: 'offset'; readonly groupId: string; readonly committed: CommittedOffset }
  | {
      readonly kind: 'group';
      readonly groupId: string;
      readonly group: Pick<Group, 'generationId' | 'protocolType' | 'protocolName' | 'leaderId' | 'stateSinceMs'>;
      readonly members: readonly RecordedMember[];
    }
  | { readonly kind: 'transaction'; readonly transactionalId: string; readonly transit: Transit }
);

const RECORDED = readFileSync(new URL('./goldens/coordinators/records.jsonl', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as Recorded);

const bytesOf = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, 'hex'));
const hexOf = ({ key, value }: RecordToWrite) => ({
  key: Buffer.from(key ?? []).toString('hex'),
  value: Buffer.from(value ?? []).toString('hex'),
});

function memberOf({ subscription, assignment, ...fields }: RecordedMember, protocol: string | null): GroupMember {
  const protocols = [{ name: protocol ?? '', metadata: bytesOf(subscription) }];
  return {
    ...fields,
    protocols,
    assignment: bytesOf(assignment),
    join: null,
    sync: null,
    pendingSync: false,
    isNew: false,
  };
}

describe("encodes and decodes keys and values like Kafka's coordinators", () => {
  test.each(RECORDED.filter((one) => one.kind === 'offset'))(
    'offset $committed.offset of $groupId',
    ({ groupId, committed, key, value }) => {
      expect(hexOf(offsetRecord(groupId, committed, 0))).toEqual({ key, value });
      const named = { group: groupId, topic: committed.topic, partition: committed.partition };
      expect(readRecordKey(bytesOf(key))).toEqual({ kind: 'offset', key: named });
      expect(readOffsetRecord(named, bytesOf(value))).toEqual(committed);
    },
  );

  test.each(RECORDED.filter((one) => one.kind === 'group'))(
    'group $groupId',
    ({ groupId, group: fields, members: recorded, key, value }) => {
      const members = recorded.map((member) => memberOf(member, fields.protocolName));
      const group = copyGroup({ ...newGroup(groupId, 0, 0), ...fields });
      for (const member of members) putMember(group, member);
      expect(
        hexOf(groupRecord(group, new Map(members.map((member) => [member.memberId, member.assignment])), 0)),
      ).toEqual({ key, value });
      expect(readRecordKey(bytesOf(key))).toEqual({ kind: 'group', groupId });
      const read = readGroupRecord({ groupId, partition: 0 }, bytesOf(value), 0);
      expect(read).toMatchObject(fields);
      expect(membersOf(read)).toEqual(members);
    },
  );

  test.each(RECORDED.filter((one) => one.kind === 'transaction'))(
    '$transactionalId in $transit.state',
    ({ transactionalId, transit, key, value }) => {
      expect(hexOf(transactionRecord(transactionalId, transit, 0))).toEqual({ key, value });
      const batch = buildBatch(
        [{ timestamp: 0, key: bytesOf(key), value: bytesOf(value), headers: [] }],
        {},
        (sizeBytes) => new Uint8Array(sizeBytes),
      );
      expect(mapValues(readTransactions([batch], codecs))).toMatchObject([{ transactionalId, ...transit }]);
    },
  );
});
