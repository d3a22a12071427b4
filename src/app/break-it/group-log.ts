import { partitionName } from '../../engine/kernel/partition-name.ts';
import { presenceOf, type Append } from '../../projection/records/batch.ts';
import type { RecordHistory } from '../../projection/records/record-history.ts';
import type { TraceEvent } from '../../projection/view.ts';
import type { ProcessingViolation } from '../../scenario/claims/processor-output.ts';

/** Something that a member or its group did with the violation's record. */
export type GroupEvent =
  | {
      readonly type: 'lostPartition' | 'received' | 'processed' | 'processedAgain' | 'wrote' | 'wroteAgain';
      readonly client: string;
    }
  | { readonly type: 'resumed' | 'reset'; readonly client: string; readonly offset: number }
  | { readonly type: 'committed'; readonly offset: number };

/** The group's progress around the violation's record at the end of a step. */
export interface GroupState {
  readonly groupEvents: readonly GroupEvent[];
  /** How often the application has worked on the record at each offset, ascending. */
  readonly cells: readonly { readonly offset: number; readonly times: number }[];
  readonly committedOffset: number | null;
}

const CELL_COUNT = 5;

/** Lists what a group does with the record of a processing violation. The history says which record an offset was. */
export class GroupLog {
  private readonly violation: ProcessingViolation;
  private readonly events: GroupEvent[] = [];
  /** For each member, whether it traces its processing. Otherwise a record is processed when poll() returns it. */
  private readonly members = new Map<string, boolean>();
  private readonly history: RecordHistory;
  /** By append and offset, because another record can take an offset after a failover. */
  private readonly times = new Map<Append | undefined, Map<number, number>>();
  private committedOffset: number | null = null;
  private hasWritten = false;

  constructor(violation: ProcessingViolation, history: RecordHistory) {
    this.violation = violation;
    this.history = history;
  }

  observe(event: TraceEvent): void {
    const { group, topic, partition, offset, output } = this.violation;
    if (event.type === 'PartitionsAssigned' && event.group === group) this.members.set(event.client, event.works);
    if (event.type === 'PartitionsLost' && event.group === group && event.partitions.includes(`${topic}-${partition}`))
      this.events.push({ type: 'lostPartition', client: event.client });
    if (event.type === 'OffsetsCommitted' && event.groupId === group) {
      const next = event.offsets.find((row) => this.isInput(row))?.offset;
      if (next === undefined) return;
      if (next > offset && (this.committedOffset ?? 0) <= offset) this.events.push({ type: 'committed', offset: next });
      this.committedOffset = next;
    }
    if (!('client' in event && 'partition' in event) || !this.members.has(event.client)) return;
    const { client } = event;
    if (event.type === 'RecordsAcknowledged' && event.topic === output?.topic && event.values.includes(output.value)) {
      this.events.push({ type: this.hasWritten ? 'wroteAgain' : 'wrote', client });
      this.hasWritten = true;
    }
    if (!this.isInput(event)) return;
    if (event.type === 'PositionReset')
      this.events.push({
        type: event.cause === 'committedOffset' ? 'resumed' : 'reset',
        client,
        offset: event.offset,
      });
    if (event.type === 'RecordProcessed') this.count(client, event.offset);
    if (event.type !== 'RecordsConsumed') return;
    for (const { from, end } of event.ranges ?? []) {
      if (this.members.get(client) === false) for (let each = from; each < end; each++) this.count(client, each);
      else if (from <= offset && offset < end) this.events.push({ type: 'received', client });
    }
  }

  /** Returns the group's state, with the events since the previous call. */
  take(): GroupState {
    const first = Math.max(0, this.violation.offset - Math.floor(CELL_COUNT / 2));
    const cells = Array.from({ length: CELL_COUNT }, (_, i) => {
      const offset = first + i;
      const stored = this.appendsAt(offset).findLast((append) => presenceOf(append) === 'stored');
      return { offset, times: this.times.get(stored)?.get(offset) ?? 0 };
    });
    return { groupEvents: this.events.splice(0), cells, committedOffset: this.committedOffset };
  }

  private isInput({ topic, partition }: { readonly topic: string; readonly partition: number }): boolean {
    return topic === this.violation.topic && partition === this.violation.partition;
  }

  private appendsAt(offset: number): readonly Append[] {
    const { topic, partition } = this.violation;
    return this.history.appendsAt(partitionName(topic, partition), offset).map(({ append }) => append);
  }

  private count(client: string, offset: number): void {
    const read = this.appendsAt(offset).findLast(({ reads }) => reads.some((entry) => entry.client === client));
    const times = this.times.get(read) ?? new Map<number, number>();
    const before = times.get(offset) ?? 0;
    this.times.set(read, times.set(offset, before + 1));
    if (offset !== this.violation.offset) return;
    const last = this.events.at(-1);
    if (last?.type === 'received' && last.client === client) this.events.pop();

    this.events.push({ type: before === 0 ? 'processed' : 'processedAgain', client });
  }
}
