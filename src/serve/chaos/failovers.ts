import { errorIn } from '../../engine/client/external/activity.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import { hasResponse } from '../gateway/pending-faults.ts';
import type { ReceivedRequest } from '../gateway/traffic.ts';
import type { ServerFault } from './applied-fault.ts';
import { keyOfUse, topicNamed, writtenPartitions, type BrokerUse } from './broker-use.ts';

/**
 * Finds the producers and consumers that have worked on after a leader's failure. A fault tests nothing of a client that
 * ends as soon as it begins. A client counts once it has used one of the failed broker's partitions on another broker,
 * or has made any successful request after the end of a fault that was aimed at it.
 */
export class Failovers {
  /** The producers and consumers that count, by `keyOfUse`. */
  readonly survivors = new Map<string, BrokerUse>();
  private readonly world: World;
  /** The first fault that was aimed at each use, by `keyOfUse`. */
  private readonly firstFaults = new Map<string, ServerFault>();
  private latest: { readonly fault: ServerFault; readonly ledPartitions: ReadonlySet<string> } | null = null;

  constructor(world: World) {
    this.world = world;
  }

  /** Must be called before the fault takes effect. */
  faultStarting(fault: ServerFault): void {
    const led = clusterImage(this.world).partitions.filter(
      ({ leader }) => leader !== null && leader === fault.brokerId,
    );
    this.latest = { fault, ledPartitions: new Set(led.map(({ key }) => key)) };
    if (fault.use !== null && !this.firstFaults.has(keyOfUse(fault.use)))
      this.firstFaults.set(keyOfUse(fault.use), fault);
  }

  /** Handles the result of a request with which a producer or consumer has used a leader. */
  completed(use: BrokerUse, { frame, brokerId }: ReceivedRequest, response: ResponseFrame | null): void {
    const key = keyOfUse(use);
    if (this.latest === null || this.survivors.has(key)) return;
    const hasSucceeded = response === null ? !hasResponse(frame) : errorIn(response) === null;
    if (!hasSucceeded) return;
    const aimed = this.firstFaults.get(key);
    const hasOutlastedFault = aimed !== undefined && aimed.untilUs !== null;
    const { fault, ledPartitions } = this.latest;
    const hasFoundNewLeader =
      fault.untilUs === null &&
      brokerId !== fault.brokerId &&
      this.usedPartitions(frame, response).some((partition) => ledPartitions.has(partition));
    if (hasOutlastedFault || hasFoundNewLeader) this.survivors.set(key, use);
  }

  /** A fetch within a session need not name its partitions, but the first response for a partition does. */
  private usedPartitions(frame: RequestFrame, response: ResponseFrame | null): string[] {
    if (frame.api === 'Produce') return writtenPartitions(this.world, frame);
    if (response?.api !== 'Fetch' && response?.api !== 'ShareFetch') return [];
    return response.body.responses.flatMap((fetched) => {
      const topic = topicNamed(this.world, { name: 'topic' in fetched ? fetched.topic : '', topicId: fetched.topicId });
      return fetched.partitions.map(({ partitionIndex }) => partitionName(topic, partitionIndex));
    });
  }
}
