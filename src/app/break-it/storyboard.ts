import type { Servers } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import type { World } from '../../engine/world/world-state.ts';
import { projectView } from '../../projection/cluster/project.ts';
import { shortened } from '../../projection/focus/log-records.ts';
import { replicaRecordsBetween } from '../../projection/focus/project-focus.ts';
import { minIsrOf } from '../../projection/min-isr.ts';
import type { ProcessView, TraceEvent, View } from '../../projection/view.ts';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import type { GuaranteeViolation, LogViolation } from '../../scenario/claims/guarantees.ts';
import type { Counterexample } from '../../simulation/counterexample.ts';
import { stepsOf } from './steps.ts';
import { CommitHistory } from '../../projection/commit-history.ts';
import { committedOffsetOf } from '../../projection/committed.ts';
import { RecordHistory } from '../../projection/records/record-history.ts';
import { GroupLog, type GroupEvent, type GroupState } from './group-log.ts';

/** A replay of a counterexample, reduced to what happens to the affected partition. */
export interface Storyboard {
  readonly servers: Servers;
  readonly settings: Readonly<Record<'brokers' | 'replicationFactor' | 'minIsr', number>> & {
    readonly acks: readonly number[];
  };
  readonly frames: readonly Frame[];
}

/** One step, and the partition's state just before the next one. */
export interface Frame {
  readonly atMs: number;
  readonly commands: readonly Command[];
  /** What happened to the record during the set-up. Only the first frame has any. */
  readonly earlier: readonly FrameEvent[];
  readonly events: readonly FrameEvent[];
  readonly replicas: readonly FrameReplica[];
  /** The pairs of brokers with a replica whose network link is cut. */
  readonly cuts: readonly (readonly [number, number])[];
  /** Whether the violation's record has been acknowledged. */
  readonly isAcknowledged: boolean;
  /** For a processing guarantee, what the group has done with the record. */
  readonly group?: GroupState & { readonly earlier: readonly GroupEvent[] };
}

export type FrameEvent =
  | {
      readonly type: 'appended' | 'appendedByOldLeader' | 'replicated' | 'truncated' | 'recovered';
      readonly brokerId: number;
      readonly offset: number;
    }
  | { readonly type: 'acknowledged' | 'retried'; readonly client: string }
  | { readonly type: 'elected'; readonly brokerId: number; readonly isUnclean: boolean }
  | { readonly type: 'isrShrunk'; readonly isr: readonly number[] }
  | { readonly type: 'leaderless' };

export interface FrameReplica {
  readonly brokerId: number;
  readonly process: ProcessView;
  readonly role: 'leader' | 'isr' | 'out';
  readonly logEndOffset: number;
  /** The same offsets for every replica and frame, ascending. */
  readonly cells: readonly Cell[];
}

export interface Cell {
  readonly offset: number;
  /** `marked` is a record that the violation names. */
  readonly record: 'none' | 'other' | 'marked';
  readonly isCommitted: boolean;
  /** Whether the replica had a marked record at this offset and has lost it. */
  readonly isRemoved: boolean;
}

type Marked = GuaranteeViolation & Pick<LogViolation, 'otherOffset' | 'otherValue'>;

const ROW_COUNT = 5;

/** Replays a counterexample and returns one frame for each step. */
export function storyboardOf(counterexample: Counterexample): Storyboard {
  const { scenario, violation, firstStep } = counterexample;
  const log = new PartitionLog(violation);
  let commits: CommitHistory | undefined;
  const player = newPlayer(
    { ...scenario, commands: scenario.commands.slice(0, firstStep) },
    {
      onTrace: (record, world) => {
        commits ??= new CommitHistory(world);
        commits.traced(record, world);
        records.traced(record, world);
        groupLog?.observe(record.event);
        log.observe(record.event, world);
      },
      sink: { packets: (packets) => records.sent(player.world, packets) },
    },
  );
  const records: RecordHistory = new RecordHistory(player.world);
  const groupLog = 'group' in violation ? new GroupLog(violation, records) : null;
  const viewAt = (atMs: number): View => {
    playUntil(player, atMs);
    return projectView({
      world: player.world,
      checkerState: player.checker.checkerState,
      events: [],
      commits: (key) => commits?.before(Infinity)(key),
    });
  };
  const steps = stepsOf(counterexample);
  const first = viewAt(steps[0]?.atMs ?? scenario.untilMs);
  const earlier = log.events.splice(0).filter(({ type }) => type === 'appended' || type === 'acknowledged');
  const before = groupLog?.take().groupEvents.filter(({ type }) => type !== 'resumed' && type !== 'reset') ?? [];
  const frames = steps.map((step, i): Frame => {
    for (const command of step.commands) issueCommandNow(player, command);
    const view = viewAt(steps[i + 1]?.atMs ?? scenario.untilMs);
    const frame = { ...step, earlier: i === 0 ? earlier : [], ...log.frame(view, player.world) };
    return groupLog === null ? frame : { ...frame, group: { ...groupLog.take(), earlier: i === 0 ? before : [] } };
  });
  const { topic } = violation;
  const settings = {
    brokers: first.brokers.length,
    replicationFactor: first.partitions.find((one) => one.topic === topic)?.replicas.length ?? 0,
    minIsr: minIsrOf(first, { topic, leader: null }),
    acks: [...new Set(first.producers.map(({ acks }) => acks))],
  };
  return { servers: first.run.servers, settings, frames };
}

/** Collects the events of the violation's partition, and follows the records that the violation names. */
class PartitionLog {
  readonly events: FrameEvent[] = [];
  private readonly violation: Marked;
  private readonly key: string;
  /** The value of each marked record by offset. */
  private readonly marked: ReadonlyMap<number, string | null>;
  /** The marked records that each broker has ever stored, as `brokerId offset`. */
  private readonly stored = new Set<string>();
  private isAcknowledged = false;
  private electedEpoch = 0;

  constructor(violation: Marked) {
    const { topic, partition, offset, value, otherOffset = offset, otherValue = value } = violation;
    this.violation = violation;
    this.key = `${topic}-${partition}`;
    this.marked = new Map([
      [otherOffset, otherValue],
      [offset, value],
    ]);
  }

  observe(event: TraceEvent, world: World): void {
    if (!('topic' in event && 'partition' in event) || `${event.topic}-${event.partition}` !== this.key) return;
    const { guarantee, value } = this.violation;
    switch (event.type) {
      case 'RecordsAppended':
        for (const offset of this.marked.keys()) {
          const { brokerId, baseOffset, logEndOffset, role } = event;
          if (offset < baseOffset || offset >= logEndOffset || this.recordAt(world, brokerId, offset) !== 'marked')
            continue;
          this.stored.add(`${brokerId} ${offset}`);
          if (role === 'leader')
            this.events.push({
              type: event.leaderEpoch < this.electedEpoch ? 'appendedByOldLeader' : 'appended',
              brokerId,
              offset,
            });
          else this.events.push({ type: 'replicated', brokerId, offset });
        }
        return;
      case 'RecordsAcknowledged':
        if (this.isAcknowledged || event.acks === 0 || !event.values.includes(value ?? '') || this.stored.size === 0)
          return;
        this.isAcknowledged = true;
        return void this.events.push({ type: 'acknowledged', client: event.client });
      case 'ProduceRetried':
        if (
          guarantee === 'no-loss' ||
          guarantee === 'no-divergence' ||
          this.events.some(({ type }) => type === 'retried')
        )
          return;
        return void this.events.push({ type: 'retried', client: event.client });
      case 'LeaderElected':
        this.electedEpoch = event.leaderEpoch;
        return void this.events.push(
          event.leader < 0
            ? { type: 'leaderless' }
            : { type: 'elected', brokerId: event.leader, isUnclean: event.strategy === 'unclean' },
        );
      case 'IsrChanged':
        if (event.isr.length < event.previousIsr.length) this.events.push({ type: 'isrShrunk', isr: event.isr });
        return;
      case 'LogTruncated':
        if (event.to < event.from) this.events.push({ type: 'truncated', brokerId: event.brokerId, offset: event.to });
        return;
      case 'LogRecovered':
        if (
          event.logEndOffset <= this.violation.offset &&
          this.stored.has(`${event.brokerId} ${this.violation.offset}`)
        )
          this.events.push({ type: 'recovered', brokerId: event.brokerId, offset: event.logEndOffset });
        return;
      default:
    }
  }

  /** Returns the partition's state, with the events since the previous frame. */
  frame(view: View, world: World): Omit<Frame, 'atMs' | 'commands' | 'earlier'> {
    const partition = view.partitions.find(({ key }) => key === this.key);
    const brokers = view.brokers.filter(({ brokerId }) => partition?.replicas.includes(brokerId) === true);
    const replicas = brokers.map(({ brokerId, process, replicas: logs }): FrameReplica => {
      const replica = logs.find(({ key }) => key === this.key);
      const committedOffset = replica === undefined ? 0 : committedOffsetOf(replica);
      const cells = rowsAround([...this.marked.keys()]).map((offset): Cell => {
        const record = this.recordAt(world, brokerId, offset);
        const isRemoved = record !== 'marked' && this.stored.has(`${brokerId} ${offset}`);
        return { offset, record, isCommitted: offset < committedOffset, isRemoved };
      });
      const role =
        partition?.leader === brokerId ? 'leader' : partition?.isr.includes(brokerId) === true ? 'isr' : 'out';
      return { brokerId, process, role, logEndOffset: replica?.logEndOffset ?? 0, cells };
    });
    const cuts = view.links.flatMap(({ a, b, cut }) => {
      const [one, other] = brokers.filter(({ host }) => host === a || host === b);
      return cut === 'no' || one === undefined || other === undefined ? [] : [[one.brokerId, other.brokerId] as const];
    });
    // The tanks show a replicated record, unless the follower has lost it again within this frame.
    const events = this.events
      .splice(0)
      .filter(
        (event) => event.type !== 'replicated' || this.recordAt(world, event.brokerId, event.offset) !== 'marked',
      );
    return { events, replicas, cuts, isAcknowledged: this.isAcknowledged };
  }

  private recordAt(world: World, brokerId: number, offset: number): Cell['record'] {
    const [record] = replicaRecordsBetween(world, { brokerId, key: this.key }, { from: offset, end: offset + 1 });
    if (record === undefined) return 'none';
    const value = this.marked.get(offset);
    return value !== undefined && record.value === (value === null ? null : shortened(value)) ? 'marked' : 'other';
  }
}

/** Returns the given offsets and their nearest neighbours, ascending. */
function rowsAround(offsets: readonly number[]): readonly number[] {
  const near = [0, -1, 1, -2, -3, 2, 3, 4].flatMap((distance) => offsets.map((offset) => offset + distance));
  return [...new Set(near.filter((offset) => offset >= 0))].slice(0, ROW_COUNT).sort((a, b) => a - b);
}
