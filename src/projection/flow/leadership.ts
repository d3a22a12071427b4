import { mapValues } from '../../engine/kernel/persistent-map.ts';
import type { BrokerId, HostName, InstantUs, LeaderEpoch } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { FlowLeadership } from './flow-view.ts';
import type { PartitionKey } from '../view.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';

interface LeadershipInterval {
  readonly key: PartitionKey;
  readonly host: HostName;
  readonly brokerId: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  readonly fromUs: InstantUs;
  toUs: InstantUs;
}

/** Tracks the intervals in which each broker considered itself the leader of a partition. */
export class LeadershipTracker {
  private readonly all: LeadershipInterval[] = [];

  constructor(world: World) {
    for (const { environment, state } of world.runners) {
      const broker = brokerInProcess(state.process.state);
      if (broker === null) continue;
      const { host } = environment.spec;
      for (const { key, role, leaderEpoch } of mapValues(broker.partitions))
        if (role.kind === 'leader')
          this.all.push({
            key,
            host,
            brokerId: broker.identity.brokerId,
            leaderEpoch,
            fromUs: -Infinity,
            toUs: Infinity,
          });
    }
  }

  onTraceRecord({ id: { atUs }, host, event }: TraceRecord): void {
    switch (event.type) {
      case 'BecameLeader': {
        const key = `${event.topic}-${event.partition}`;
        this.end(host, atUs, (one) => one.key === key);
        this.all.push({
          key,
          host,
          brokerId: event.brokerId,
          leaderEpoch: event.leaderEpoch,
          fromUs: atUs,
          toUs: Infinity,
        });
        return;
      }
      case 'BecameFollower':
      case 'ReplicaStopped':
        return this.end(host, atUs, ({ key }) => key === `${event.topic}-${event.partition}`);
      case 'LogDirFailed':
        return this.end(host, atUs, ({ key }) => event.partitions.includes(key));
      case 'ProcessKilled':
      case 'ProcessExited':
      case 'PoweredOff':
      case 'BrokerStopped':
        return this.end(host, atUs, () => true);
      default:
    }
  }

  /** Returns a partition's leadership intervals as of `nowUs`. */
  of(key: PartitionKey, nowUs: InstantUs): readonly FlowLeadership[] {
    const leaderships = this.all.filter((one) => one.key === key && one.fromUs < nowUs);
    return leaderships.map(({ host, leaderEpoch, fromUs, toUs }) => {
      const laterUs = Math.min(
        ...leaderships.filter((other) => other.leaderEpoch > leaderEpoch).map((other) => other.fromUs),
      );
      return {
        host,
        leaderEpoch,
        fromUs,
        toUs: toUs < nowUs ? toUs : null,
        staleFromUs: laterUs < Math.min(toUs, nowUs) ? laterUs : null,
      };
    });
  }

  /**
   * Returns whether a broker was the real leader at a given time: it was running, and no broker led in a later epoch.
   */
  wasLeader(key: PartitionKey, brokerId: BrokerId, atUs: InstantUs): boolean {
    const then = this.all.filter((one) => one.key === key && one.fromUs <= atUs && atUs < one.toUs);
    const latest = then.reduce<LeadershipInterval | null>(
      (best, one) => (best === null || one.leaderEpoch > best.leaderEpoch ? one : best),
      null,
    );
    return latest?.brokerId === brokerId;
  }

  private end(host: HostName, atUs: InstantUs, isIt: (interval: LeadershipInterval) => boolean): void {
    for (const interval of this.all)
      if (interval.host === host && interval.toUs === Infinity && isIt(interval)) interval.toUs = atUs;
  }
}
