import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { batchAt, indexOfOffset } from '../../engine/log/batch-list.ts';
import { segmentList } from '../../engine/log/log-state.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { recordCount, storedCrc } from '../../engine/protocol/record-batch.ts';
import type { World } from '../../engine/world/world-state.ts';
import { leaderOf, runningBrokers } from '../leaders.ts';
import type { LostAcknowledgmentView } from '../machines-view.ts';
import { topicNameIn } from '../topic-names.ts';

/** The producer retries the batches of a closed connection within this time, and this close to their first offsets. */
const RETRIES_US = 10_000_000;
const SEARCHED_OFFSETS = 1000;

interface Entry {
  readonly sinceUs: InstantUs;
  readonly crc: number;
  readonly lost: LostAcknowledgmentView;
}

/** Remembers the latest lost acknowledgment and what became of its retry, which it recognizes by the batch's CRC. */
export class LostAcknowledgments {
  private readonly entries: Entry[];

  constructor(world: World, parent?: LostAcknowledgments) {
    this.entries = parent?.entries.filter(({ sinceUs }) => sinceUs < world.nowUs) ?? [];
  }

  before(untilUs: InstantUs): LostAcknowledgmentView | null {
    return this.entries.findLast(({ sinceUs }) => sinceUs < untilUs)?.lost ?? null;
  }

  traced({ event, host, id: { atUs } }: TraceRecord, world: World): void {
    if (event.type === 'RecordsAcknowledged') {
      const last = this.entries.at(-1);
      if (last?.lost.retry !== null || last.lost.client !== host || last.crc !== event.sentCrc) return;
      this.entries.push({ ...last, sinceUs: atUs, lost: { ...last.lost, retry: { offset: event.baseOffset, atUs } } });
    }
    if (event.type === 'RecordsAppended' && event.role === 'leader') {
      const last = this.entries.at(-1);
      if (last === undefined || atUs > (last.lost.retry ?? last.lost).atUs + RETRIES_US) return;
      const log = leaderOf(runningBrokers(world), partitionName(event.topic, event.partition))?.log;
      const earlier =
        log === undefined
          ? []
          : batchesBetween(log, Math.max(0, event.baseOffset - SEARCHED_OFFSETS), event.baseOffset);
      if (!earlier.some((batch) => storedCrc(batch) === event.batchCrc)) return;
      const duplicateCount = last.lost.duplicateCount + event.logEndOffset - event.baseOffset;
      this.entries.push({ ...last, sinceUs: atUs, lost: { ...last.lost, duplicateCount } });
    }
    const first =
      event.type === 'FaultTriggered' && event.action === 'dropResponse' ? event.acknowledged[0] : undefined;
    if (first === undefined) return;
    const key = partitionName(topicNameIn(world, first.name, first.topicId), first.partition);
    const log = leaderOf(runningBrokers(world), key)?.log;
    const offset = first.baseOffset;
    const segment =
      log === undefined
        ? undefined
        : segmentList(log).find(({ batches }) => indexOfOffset(batches, offset) < batches.length);
    if (segment === undefined) return;
    const { bytes } = batchAt(segment.batches, indexOfOffset(segment.batches, offset));
    const lost = { client: host, key, offset, recordCount: recordCount(bytes), atUs, duplicateCount: 0, retry: null };
    this.entries.push({ sinceUs: atUs, crc: storedCrc(bytes), lost });
  }
}
