import { partitionName } from '../../../engine/kernel/partition-name.ts';
import type { HostName, InstantUs } from '../../../engine/kernel/units.ts';
import * as header from '../../../engine/protocol/record-batch.ts';
import { presenceOf } from '../../records/batch.ts';
import type { PartitionKey } from '../../view.ts';
import type { DescribedPacket } from '../describe-packet.ts';
import type { StoryBuilder } from '../story-builder.ts';
import type { LogEntry } from '../story-log.ts';
import type { Failure, ProducerIdentity, SequenceRange, Verdict } from '../../producer/sender-view.ts';

/** A failure or a broker's verdict is drawn for this long. */
const NOTICE_US = 6_000_000;
const MAX_ENTRIES = 1500;

/** A Produce request of the drawn client, with its response if the broker has sent one. */
export interface Exchange {
  readonly request: DescribedPacket;
  response: DescribedPacket | null;
}

/** What the network and the trace have shown of one client in the last seconds. */
export class RecentRequests {
  /** Oldest first. */
  readonly exchanges: readonly Exchange[];
  private readonly host: HostName;
  private readonly story: StoryBuilder;
  private readonly entries: readonly LogEntry[];
  private readonly sinceUs: InstantUs;

  constructor(host: HostName, story: StoryBuilder) {
    const { untilUs, frame, log } = story;
    this.host = host;
    this.story = story;
    this.sinceUs = Math.max(frame.startUs, untilUs - NOTICE_US);
    this.entries = log.between(frame.startUs, untilUs).slice(-MAX_ENTRIES);
    const exchanges = new Map<string | null, Exchange>();
    for (const entry of this.entries) {
      if (entry.kind !== 'message') continue;
      const { described } = entry;
      const known = exchanges.get(described.exchange);
      if (!described.isResponse) exchanges.set(described.exchange, { request: described, response: null });
      else if (known !== undefined) known.response = described;
    }
    this.exchanges = [...exchanges.values()];
  }

  /** Returns the records of a partition that the client has lately given up on. With null, these had no partition yet. */
  failureOf(key: PartitionKey | null): Failure | null {
    const failures = this.entries.flatMap((entry): Failure[] => {
      if (entry.kind !== 'trace' || entry.atUs < this.sinceUs || entry.record.host !== this.host) return [];
      const { event } = entry.record;
      return event.type === 'RecordsFailed' &&
        (event.partition < 0 ? null : partitionName(event.topic, event.partition)) === key
        ? [{ atUs: entry.atUs, recordCount: event.recordCount, error: event.error }]
        : [];
    });
    const last = failures.at(-1);
    if (last === undefined) return null;
    const recordCount = failures.reduce((sum, one) => sum + (one.error === last.error ? one.recordCount : 0), 0);
    return { ...last, recordCount };
  }

  /** Returns the latest thing that a broker did with a partition's batch, other than storing it for the first time. */
  verdictOf(key: PartitionKey, broker: HostName, identity: ProducerIdentity | null): Verdict | null {
    const verdicts = [
      ...this.responseVerdicts(key, broker, identity?.producerId ?? -1),
      ...this.repeatedAppends(key, broker),
    ];
    return verdicts.filter(({ atUs }) => atUs >= this.sinceUs).sort((a, b) => b.atUs - a.atUs)[0] ?? null;
  }

  /** A broker that acknowledges a batch without having appended it has recognized a duplicate. */
  private responseVerdicts(key: PartitionKey, broker: HostName, producerId: number): readonly Verdict[] {
    const appendsUs = this.appendTimes(key, broker);
    return this.exchanges.flatMap(({ request, response }): Verdict[] => {
      const answer = response?.parts.find((part) => part.key === key);
      const bytes = request.parts.find((part) => part.key === key)?.batches?.[0];
      if (request.server !== broker || response === null || answer === undefined || bytes === undefined) return [];
      // The sequence numbers of the producer before a restart say nothing about this one.
      if (header.producerId(bytes) !== producerId) return [];
      const atUs = response.sentUs;
      if (answer.error !== null) return [{ kind: 'rejected', atUs, error: answer.error }];
      const sequences = sequencesIn(bytes);
      const isAppended = (appendsUs.get(header.storedCrc(bytes)) ?? -1) >= request.sentUs;
      return sequences === null || isAppended ? [] : [{ kind: 'duplicate', atUs, sequences }];
    });
  }

  /** Returns when a leader last appended each batch, by the CRC that it was sent with. */
  private appendTimes(key: PartitionKey, broker: HostName): ReadonlyMap<number, InstantUs> {
    const times = new Map<number, InstantUs>();
    for (const entry of this.entries) {
      if (entry.kind !== 'trace' || entry.record.host !== broker) continue;
      const { event } = entry.record;
      if (
        event.type === 'RecordsAppended' &&
        event.role === 'leader' &&
        partitionName(event.topic, event.partition) === key
      )
        times.set(event.sentCrc, entry.atUs);
    }
    return times;
  }

  private repeatedAppends(key: PartitionKey, broker: HostName): readonly Verdict[] {
    const { frame, log, untilUs } = this.story;
    return log.records.retriedBatches
      .filter((batch) => batch.client === this.host && batch.key === key && batch.appends.length > 1)
      .flatMap(({ attempts, appends }): Verdict[] => {
        // The history may know more than the story, both before its start and after its time.
        const stored = appends.filter(
          ({ atUs, attemptIndex, changes }) =>
            (attempts[attemptIndex]?.atUs ?? -1) >= frame.startUs &&
            atUs < untilUs &&
            presenceOf({ changes: changes.filter((change) => change.atUs < untilUs) }) === 'stored',
        );
        const last = stored.at(-1);
        return stored.length > 1 && last?.broker === broker ? [{ kind: 'storedAgain', atUs: last.atUs }] : [];
      });
  }
}

export function sequencesIn(batch: Uint8Array): SequenceRange | null {
  return header.producerId(batch) < 0 ? null : sequenceRange(header.baseSequence(batch), header.recordCount(batch));
}

export function sequenceRange(first: number, recordCount: number): SequenceRange {
  return { first, last: header.incrementSequence(first, recordCount - 1) };
}
