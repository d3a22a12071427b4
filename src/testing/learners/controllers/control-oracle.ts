import type { TraceRecord } from '../../../engine/machine/contract.ts';
import type { TraceEvent } from '../../../projection/view.ts';
import type { Oracle } from '../oracle.ts';
import type { ControlRecording, SentMessage } from './control-recording.ts';

export type TracedEvent<Type extends TraceEvent['type']> = Extract<TraceEvent, { type: Type }> & {
  readonly atUs: number;
  readonly host: string;
};

/** Answers questions about the control plane of either mode. It uses nothing of the projection. */
export abstract class ControlOracle {
  readonly oracle: Oracle;
  readonly recording: ControlRecording;
  readonly nowUs: number;
  /** The messages that have been sent by now. */
  readonly messages: readonly SentMessage[];
  private readonly recordsByType: ReadonlyMap<string, readonly TraceRecord[]>;

  constructor(oracle: Oracle, recording: ControlRecording) {
    this.oracle = oracle;
    this.recording = recording;
    this.nowUs = oracle.world.nowUs;
    this.recordsByType = Map.groupBy(oracle.trace, ({ event }) => event.type);
    this.messages = recording.messages.filter(({ sentUs }) => sentUs < this.nowUs);
  }

  /** The number of servers of which a majority is needed. */
  abstract get voterCount(): number;

  /** Returns the hosts of the voters that follow a running leader and can reach it, including that leader's. */
  abstract members(): readonly string[];

  /** Returns the hosts that have a vote. */
  protected abstract voterHosts(): readonly string[];

  get majority(): number {
    return Math.floor(this.voterCount / 2) + 1;
  }

  hasQuorum(): boolean {
    return this.members().length >= this.majority;
  }

  /** Returns whether a voter that runs or is starting can reach a majority of such voters. */
  canElect(): boolean {
    const up = this.voterHosts().filter((host) => ['running', 'starting'].includes(this.oracle.status(host)));
    return up.some((host) => up.filter((peer) => !this.oracle.isCut(host, peer)).length >= this.majority);
  }

  events<Type extends TraceEvent['type']>(type: Type): readonly TracedEvent<Type>[] {
    const records = this.recordsByType.get(type) ?? [];
    return records.map(({ id: { atUs }, host, event }) => ({ ...event, atUs, host }) as TracedEvent<Type>);
  }

  isRunning(machine: string | number): boolean {
    return this.oracle.status(machine) === 'running';
  }

  isReceived({ receivedUs }: SentMessage): boolean {
    return receivedUs < this.nowUs;
  }

  /** Returns whether a partition's leader acknowledges writes with acks=all. */
  isWritable(key: string): boolean {
    const { oracle } = this;
    const leader = oracle.workingLeader(key) ?? -1;
    // The leader also waits for a follower that the controller has added at its request.
    const awaited = [...oracle.leaderIsr(key), ...(oracle.partition(key)?.isr ?? [])];
    const fetches = (id: number): boolean => {
      const role = oracle.replica(key, id)?.role;
      return this.isRunning(id) && !oracle.isCut(id, leader) && role?.kind === 'follower' && role.leader === leader;
    };
    return oracle.acceptsWrites(key) && awaited.every((id) => id === leader || fetches(id));
  }
}
