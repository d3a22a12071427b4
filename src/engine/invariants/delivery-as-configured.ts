import type { EventId } from '../machine/contract.ts';
import type { MemberTrace } from '../client/trace.ts';
import type { CheckerState, Invariant } from './invariant.ts';
import { exemptRewritten, clientPartitionName } from './client-view.ts';
import { trimOldest } from './trim.ts';
import { resetsGroups } from './one-owner-a-generation.ts';
import { exempt } from './exemptions.ts';

/** A member's progress in one partition. */
interface DeliveryProgress {
  /** The next offset to read. */
  position: number;
  /** The first offset of the last poll, and the number of its records that are unprocessed. */
  from: number;
  waiting: number;
  /** The position before a truncation or an earlier loss of the partition. A commit of it may still be in flight. */
  earlierPosition: number;
}

interface Member {
  readonly group: string;
  /** Whether the application processes and traces records one by one. */
  works: boolean;
  /** The entries are keyed by `topic-partition`. */
  readonly given: Map<string, DeliveryProgress>;
  /** The position at which each partition was lost, until it is next revoked. */
  readonly lostAt: Map<string, number>;
}

/**
 * Checks delivery guarantees. No member commits beyond what it received. Committing after processing or by auto-commit
 * never skips an unprocessed record, and committing before processing never processes one twice.
 */
export function deliveryAsConfigured(): Invariant {
  const members = new Map<string, Member>();
  /** The group, partition and offset of each record processed by a group that commits before processing. */
  const processed = new Set<string>();
  const progressOf = (client: string, key: string): DeliveryProgress | undefined => members.get(client)?.given.get(key);
  return {
    id: 'delivery-as-configured',
    events: [
      'GroupDeleted',
      'OffsetsRemoved',
      'BecameLeader',
      'PartitionsAssigned',
      'PartitionsRevoked',
      'PartitionsLost',
      'ProcessStarting',
      'ProcessStopping',
      'ProcessingFailed',
      'PositionReset',
      'RecordsConsumed',
      'RecordProcessed',
      'PositionsCommitted',
    ],
    trim: () => trimOldest(processed),
    onTrace(record, checkerState) {
      const { event, id, host } = record;
      if (resetsGroups(checkerState, event)) processed.clear();
      switch (event.type) {
        case 'PartitionsAssigned': {
          const member = members.get(event.client) ?? {
            group: event.group,
            works: false,
            given: new Map<string, DeliveryProgress>(),
            lostAt: new Map<string, number>(),
          };
          members.set(event.client, member);
          for (const key of event.added)
            member.given.set(key, { position: 0, from: 0, waiting: 0, earlierPosition: member.lostAt.get(key) ?? 0 });
          return;
        }
        case 'PartitionsRevoked':
        case 'PartitionsLost':
          return removePartitions(members.get(event.client), event);
        case 'ProcessStarting':
          members.delete(host);
          return;
        // The member rewinds to its first unprocessed record and commits that offset.
        case 'ProcessStopping':
        case 'ProcessingFailed':
          for (const provided of members.get(host)?.given.values() ?? []) provided.waiting = 0;
          return;
        case 'PositionReset': {
          const provided = progressOf(event.client, clientPartitionName(event));
          const isSeek = event.cause === 'seek' || event.cause === 'seekToBound';
          if (isSeek) processed.clear();
          if (provided === undefined) return;
          if (event.offset < provided.position && !isSeek) {
            provided.earlierPosition = Math.max(provided.earlierPosition, provided.position);
            processed.clear();
          }
          provided.position = Math.max(provided.position, event.offset);
          return;
        }
        case 'RecordsConsumed': {
          const provided = progressOf(event.client, clientPartitionName(event));
          if (provided !== undefined)
            Object.assign(provided, {
              position: event.nextOffset,
              from: event.baseOffset,
              waiting: event.values.length,
            });
          return;
        }
        case 'RecordProcessed': {
          const member = members.get(event.client);
          const provided = progressOf(event.client, clientPartitionName(event));
          if (member === undefined) return;
          member.works = true;
          if (provided !== undefined) provided.waiting -= 1;
          if (event.commit !== 'beforeProcessing') return;
          const key = `${member.group} ${clientPartitionName(event)} ${event.offset}`;
          if (processed.has(key) && !exemptRewritten(checkerState, event))
            reportViolation(
              checkerState,
              id,
              `${event.client} processed offset ${event.offset} of ${clientPartitionName(event)} again, though group ${member.group} commits beforehand`,
            );
          processed.add(key);
          return;
        }
        case 'PositionsCommitted':
          return checkCommit(checkerState, id, event, members.get(event.client));
        default:
          return;
      }
    },
  };
}

function removePartitions(
  member: Member | undefined,
  {
    type,
    partitions,
  }: { readonly type: 'PartitionsRevoked' | 'PartitionsLost'; readonly partitions: readonly string[] },
): void {
  for (const key of partitions) {
    const progress = member?.given.get(key);
    if (progress !== undefined && type === 'PartitionsLost')
      member?.lostAt.set(key, Math.max(progress.position, progress.earlierPosition));
    else member?.lostAt.delete(key);
    member?.given.delete(key);
  }
}

function checkCommit(
  checkerState: CheckerState,
  at: EventId,
  { client, offsets, when }: Extract<MemberTrace, { type: 'PositionsCommitted' }>,
  member: Member | undefined,
): void {
  for (const committed of offsets) {
    const key = clientPartitionName(committed);
    const provided = member?.given.get(key);
    if (provided === undefined) continue;
    const commit = `${client} committed ${key} at ${committed.offset}`;
    const mustWait = when !== 'beforeProcessing' && member?.works === true && provided.waiting > 0;
    const isAhead = committed.offset > provided.position || (mustWait && committed.offset > provided.from);
    if (!isAhead || exempt(checkerState, { 'late-commit': committed.offset <= provided.earlierPosition })) continue;
    if (committed.offset > provided.position)
      reportViolation(checkerState, at, `${commit}, and was given it up to ${provided.position}`);
    else reportViolation(checkerState, at, `${commit} with ${provided.waiting} records still to process`);
  }
}

function reportViolation(checkerState: CheckerState, at: EventId, detail: string): void {
  checkerState.violations.push({ invariant: 'delivery-as-configured', at, detail });
}
