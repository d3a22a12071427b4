import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { HostName } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';
import type { Attempt, Batch, SendResult } from './batch.ts';

/** The batches that producers have sent and may send again, by client and partition and oldest first. */
export class UnfinishedBatches {
  private readonly batches = new Map<HostName, Map<PartitionKey, readonly Batch[]>>();

  add(batch: Batch): void {
    const byKey = this.batches.get(batch.client) ?? new Map<PartitionKey, readonly Batch[]>();
    this.batches.set(batch.client, byKey.set(batch.key, [...this.of(batch.client, batch.key), batch]));
  }

  finish(batch: Batch, result: SendResult): void {
    const { client, key } = batch;
    batch.result = result;
    this.batches.get(client)?.set(
      key,
      this.of(client, key).filter((other) => other !== batch),
    );
  }

  of(client: HostName, key: PartitionKey): readonly Batch[] {
    return this.batches.get(client)?.get(key) ?? [];
  }

  ofClient(client: HostName): readonly Batch[] {
    return [...(this.batches.get(client)?.values() ?? [])].flat();
  }

  /**
   * Returns the batch that an attempt repeats, if it does. Equal contents alone make no retry: a simulated producer has
   * announced it, and a real one uses the same sequence again.
   */
  repeatedBy(
    sent: Pick<Batch, 'client' | 'key' | 'recordCount' | 'baseTimestampMs'>,
    next: Attempt,
  ): Batch | undefined {
    return this.of(sent.client, sent.key).find(({ attempts, recordCount, baseTimestampMs }) => {
      const last = attempts.at(-1);
      if (last === undefined || recordCount !== sent.recordCount) return false;
      return last.retry === null
        ? next.sequence !== null && next.sequence === last.sequence
        : baseTimestampMs === sent.baseTimestampMs;
    });
  }

  /** Notes a retry that is sent in the step that decides it, because a step's packets are reported before its trace. */
  anticipateRetry(producer: ProducerState, client: HostName, key: PartitionKey, { crc, atUs }: Attempt): void {
    const sent = mapValues(producer.requests)
      .flatMap(({ batches, crcs }) => batches.filter((_, i) => crcs[i] === crc))
      .findLast(({ topic, partition }) => partitionName(topic, partition) === key);
    if (sent === undefined || sent.attempts === 0) return;
    const lastAttempts = this.of(client, key)
      .filter((batch) => batch.recordCount === sent.records.length && batch.baseTimestampMs === sent.baseTimestamp)
      .flatMap(({ attempts }) => attempts.slice(-1));
    const [last] = lastAttempts;
    if (last !== undefined && last.atUs < atUs && lastAttempts.every(({ retry }) => retry === null))
      last.retry = { atUs };
  }

  /** Returns the oldest batch that awaits the response to an attempt with this CRC. */
  inFlight(client: HostName, key: PartitionKey, crc: number): Batch | undefined {
    return this.of(client, key).find(({ attempts }) => attempts.at(-1)?.crc === crc && attempts.at(-1)?.retry === null);
  }

  /** Returns the batch that an acknowledgment is for. A real client can get one for an earlier attempt than its last. */
  acknowledged(client: HostName, key: PartitionKey, crc: number): Batch | undefined {
    const hasAttempt = ({ attempts }: Batch): boolean => attempts.some((attempt) => attempt.crc === crc);
    return this.inFlight(client, key, crc) ?? this.of(client, key).find(hasAttempt);
  }

  /** Returns the batch that a producer has just dropped. The events of a failure and of a split give only its size. */
  droppedBy(
    producer: ProducerState | null,
    client: HostName,
    key: PartitionKey,
    recordCount: number,
  ): Batch | undefined {
    const held =
      producer === null
        ? []
        : [...(mapGet(producer.queues, key) ?? []), ...mapValues(producer.requests).flatMap(({ batches }) => batches)];
    const dropped = this.of(client, key).filter(
      (batch) =>
        batch.attempts[0]?.acks !== 0 &&
        !held.some(
          ({ topic, partition, records, baseTimestamp }) =>
            partitionName(topic, partition) === key &&
            records.length === batch.recordCount &&
            baseTimestamp === batch.baseTimestampMs,
        ),
    );
    // Each invalid record of a batch fails in an event of its own.
    return dropped.find((batch) => batch.recordCount === recordCount) ?? dropped[0];
  }
}
