import type { EventId } from '../machine/contract.ts';
import type { MemberTrace } from '../client/trace.ts';
import type { Ghosts, Invariant } from './invariant.ts';
import { isWrittenAnew, nameOf } from './as-clients-see-it.ts';
import { forgetsGroups } from './one-owner-a-generation.ts';

/** A member's progress in one partition. */
interface Given {
  /** The next offset to read. */
  position: number;
  /** The first offset of the last poll, and the number of its records that are unprocessed. */
  from: number;
  waiting: number;
}

interface Member {
  readonly group: string;
  /** Whether the application processes and traces records one by one. */
  works: boolean;
  /** The entries are keyed by `topic-partition`. */
  readonly given: Map<string, Given>;
}

/**
 * Checks delivery guarantees. No member commits beyond what it received. Committing after processing or by auto-commit
 * never skips an unprocessed record, and committing before processing never processes one twice.
 */
export function deliveryAsConfigured(): Invariant {
  const members = new Map<string, Member>();
  /** The processed offset by group and partition, for groups that commit before processing. */
  const processed = new Map<string, number>();
  const breach = (ghosts: Ghosts, at: EventId, detail: string): void =>
    void ghosts.breaches.push({ invariant: 'delivery-as-configured', at, detail });
  const givenTo = (client: string, key: string): Given | undefined => members.get(client)?.given.get(key);
  const checkCommit = (
    ghosts: Ghosts,
    at: EventId,
    event: Extract<MemberTrace, { type: 'PositionsCommitted' }>,
  ): void => {
    const { client, offsets, when } = event;
    for (const committed of offsets) {
      const key = nameOf(committed);
      const given = givenTo(client, key);
      if (given === undefined) continue;
      if (committed.offset > given.position)
        breach(
          ghosts,
          at,
          `${client} committed ${key} at ${committed.offset}, and was given it up to ${given.position}`,
        );
      else if (
        when !== 'beforeProcessing' &&
        members.get(client)?.works === true &&
        given.waiting > 0 &&
        committed.offset > given.from
      )
        breach(
          ghosts,
          at,
          `${client} committed ${key} at ${committed.offset} with ${given.waiting} records still to process`,
        );
    }
  };
  return {
    id: 'delivery-as-configured',
    onTrace(record, ghosts) {
      const { event, id, host } = record;
      if (forgetsGroups(ghosts, event)) processed.clear();
      switch (event.type) {
        case 'PartitionsAssigned': {
          const member = members.get(event.client) ?? {
            group: event.group,
            works: false,
            given: new Map<string, Given>(),
          };
          members.set(event.client, member);
          for (const key of event.added) member.given.set(key, { position: 0, from: 0, waiting: 0 });
          return;
        }
        case 'PartitionsRevoked':
        case 'PartitionsLost':
          for (const key of event.partitions) members.get(event.client)?.given.delete(key);
          return;
        case 'ProcessStarting':
          members.delete(host);
          return;
        // The member rewinds to its first unprocessed record and commits that offset.
        case 'ProcessStopping':
        case 'ProcessingFailed':
          for (const given of members.get(host)?.given.values() ?? []) given.waiting = 0;
          return;
        case 'PositionReset': {
          const given = givenTo(event.client, nameOf(event));
          if (given !== undefined) given.position = Math.max(given.position, event.offset);
          if (event.reason.startsWith('seek')) processed.clear();
          return;
        }
        case 'RecordsConsumed': {
          const given = givenTo(event.client, nameOf(event));
          if (given !== undefined)
            Object.assign(given, { position: event.nextOffset, from: event.baseOffset, waiting: event.values.length });
          return;
        }
        case 'RecordProcessed': {
          const member = members.get(event.client);
          const given = givenTo(event.client, nameOf(event));
          if (member === undefined) return;
          member.works = true;
          if (given !== undefined) given.waiting -= 1;
          if (event.commit !== 'beforeProcessing') return;
          const key = `${member.group} ${nameOf(event)}`;
          if (event.offset < (processed.get(key) ?? 0) && !isWrittenAnew(ghosts, event))
            breach(
              ghosts,
              id,
              `${event.client} processed offset ${event.offset} of ${nameOf(event)} again, though group ${member.group} commits beforehand`,
            );
          processed.set(key, event.offset + 1);
          return;
        }
        case 'PositionsCommitted':
          return checkCommit(ghosts, id, event);
        default:
          return;
      }
    },
  };
}
