import type { EventId } from '../machine/contract.ts';
import type { MemberTrace } from '../client/trace.ts';
import type { Ghosts, Invariant } from './invariant.ts';
import { isWrittenAnew, nameOf } from './as-clients-see-it.ts';
import { forgetsGroups } from './one-owner-a-generation.ts';

/** What a member has of a partition. */
interface Given {
  /** Where it reads next. */
  position: number;
  /** Where the last poll began, and how many records of it are not processed yet. */
  from: number;
  waiting: number;
}

interface Member {
  readonly group: string;
  /** It processes records one by one, and says so. */
  works: boolean;
  /** By `topic-partition`. */
  readonly given: Map<string, Given>;
}

/**
 * K3, K10: no member commits beyond what it was given. One that commits after processing, or by itself in poll(), commits nothing that still waits: records may
 * be read twice, none is left out. In a group that commits before processing none is processed twice.
 */
export function deliveryAsConfigured(): Invariant {
  const members = new Map<string, Member>();
  /** By group and partition, where processing has come to, for groups that commit beforehand. */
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
        // What it has not processed it gives back, and commits where that begins.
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
