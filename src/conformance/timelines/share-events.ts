import { errorName } from '../../engine/protocol/errors.ts';
import { ACKNOWLEDGE_TYPES } from '../../engine/protocol/share-protocol.ts';
import { firstDifference, BadInput } from '../checker.ts';
import type { ControlPlaneWatcher } from './control-plane.ts';
import type { Replay } from './replay.ts';
import { RecordedShareMember } from './share-member.ts';
import { type TimelineLine, stringField, numberField, objectField } from './timeline.ts';

type Pairs = Parameters<typeof firstDifference>[0];

/** Returns the events of share consumers. Each sends the request of its line, and compares the response and its time. */
export function shareEvents(replay: Replay): ControlPlaneWatcher['events'] {
  const { cluster, points } = replay;
  const members = new Map<string, RecordedShareMember>();
  const begin = (line: TimelineLine): void => {
    const recordedMs = Number(line.fields['sentMs'] ?? line.ms);
    replay.waitUntil(recordedMs);
    points.push({ line, kind: 'action', recordedMs, playedMs: cluster.nowMs });
  };
  const request =
    (compare: (member: RecordedShareMember, line: TimelineLine) => Pairs) =>
    (line: TimelineLine): void => {
      const member = members.get(stringField(line, 'consumer'));
      if (member === undefined) throw new BadInput(`line ${line.line}: no earlier line starts this share consumer`);
      begin(line);
      replay.check(line, firstDifference(compare(member, line)));
      points.push({ line, kind: 'result', recordedMs: line.ms, playedMs: cluster.nowMs });
    };
  return {
    shareConsumer(line) {
      begin(line);
      const clientId = stringField(line, 'name');
      const member = new RecordedShareMember(cluster, {
        groupId: stringField(line, 'group'),
        topic: stringField(line, 'topic'),
        clientId,
      });
      members.set(clientId, member);
      member.findCoordinator();
    },
    shareHeartbeat: request(compareHeartbeat),
    shareFetch: request(compareFetch),
    shareAcknowledge: request(compareAcknowledgment),
    closed: request((member) => [['error', 'NONE', errorName(member.close())]]),
  };
}

function compareHeartbeat(member: RecordedShareMember, { fields }: TimelineLine): Pairs {
  const { memberEpoch, heartbeatIntervalMs, assignment } = member.heartbeat();
  return Object.entries({
    memberEpoch,
    heartbeatIntervalMs,
    assignment: assignment?.topicPartitions.flatMap(({ partitions }) => partitions) ?? null,
  }).map(([name, value]) => [name, fields[name], value]);
}

function compareFetch(member: RecordedShareMember, line: TimelineLine): Pairs {
  const { responses, acquisitionLockTimeoutMs } = member.fetch({
    maxWaitMs: numberField(line, 'maxWaitMs'),
    maxRecords: numberField(line, 'maxRecords'),
  });
  const acquired = (responses[0]?.partitions[0]?.acquiredRecords ?? []).map(
    ({ firstOffset: first, lastOffset: last, deliveryCount }) => ({ first, last, deliveryCount }),
  );
  return [
    ['acquired', line.fields['acquired'], acquired],
    ['lockMs', line.fields['lockMs'], acquisitionLockTimeoutMs],
  ];
}

function compareAcknowledgment(member: RecordedShareMember, line: TimelineLine): Pairs {
  const response = member.acknowledge(
    Object.entries(objectField(line, 'offsets')).map(([offset, name]) => ({
      firstOffset: Number(offset),
      lastOffset: Number(offset),
      acknowledgeTypes: [ACKNOWLEDGE_TYPES.findIndex((type) => type.toUpperCase() === name)],
    })),
  );
  return [['result', line.fields['result'], errorName((response.responses[0]?.partitions[0] ?? response).errorCode)]];
}
