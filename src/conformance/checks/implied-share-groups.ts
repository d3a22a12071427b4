import type { ImpliedState } from './implied-state.ts';
import type { RecordedCluster } from '../timelines/recorded-cluster.ts';
import { RecordedShareMember } from '../timelines/share-member.ts';
import { callAndWait } from '../timelines/tool-output.ts';
import { type RecordedCommand, toolOf } from './recorded-commands.ts';
import { tablesOf } from './recorded-groups.ts';

/** Limits the heartbeats that are spent on reaching a recorded epoch. */
const MAX_EPOCH = 100;
const ASSIGNMENT_INTERVAL_MS = 1100;

/**
 * Creates the share groups that a transcript describes, with the offsets, members and epoch that it first shows. Returns
 * the members, whose heartbeats the caller must continue.
 */
export function createShareGroups(
  cluster: RecordedCluster,
  implied: ImpliedState,
  commands: readonly RecordedCommand[],
): readonly RecordedShareMember[] {
  const all = commands
    .filter((command) => toolOf(command) === 'kafka-share-groups')
    .flatMap(({ printed }) => tablesOf(printed).flat());
  return [...new Set(all.map((row) => row['GROUP'] ?? ''))].flatMap((groupId) => {
    const rows = all.filter((row) => row['GROUP'] === groupId);
    const offsets = rows.filter((row) => 'START-OFFSET' in row);
    for (const {
      TOPIC: topic = '',
      PARTITION: partition = '0',
      'START-OFFSET': start,
      LAG: lag = 0,
    } of offsets.toReversed()) {
      implied.ensureTopic(topic, {
        partitionCount: new Set(offsets.filter((row) => row['TOPIC'] === topic).map((row) => row['PARTITION'])).size,
      });
      implied.fill(topic, Number(partition), Number(start) + Number(lag));
      callAndWait(cluster, {
        type: 'alterShareGroupOffsets',
        group: groupId,
        topic,
        offsets: { [partition]: Number(start) },
      });
    }
    const topic = offsets[0]?.['TOPIC'] ?? '';
    const members = [...new Set(rows.flatMap((row) => row['CLIENT-ID'] ?? []))].map(
      (clientId) => new RecordedShareMember(cluster, { groupId, topic, clientId }),
    );
    for (const member of members) member.heartbeat();
    // Each change of a subscription raises the epoch by one.
    const epoch = Math.min(
      MAX_EPOCH,
      Number(rows.flatMap((row) => row['GROUP-EPOCH'] ?? row['MEMBER-EPOCH'] ?? [])[0] ?? 0),
    );
    for (let reached = 1 + members.length; reached < epoch; reached++)
      members[0]?.heartbeat([topic, `absent-${reached}`]);
    cluster.run(ASSIGNMENT_INTERVAL_MS);
    return members;
  });
}
