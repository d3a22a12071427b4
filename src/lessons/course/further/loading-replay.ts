import type { Replay } from '../../format/lesson.ts';

/** The share of a ZooKeeper-mode failover after which about half of the partitions' states have been read. */
const HALF_LOADED = 0.08;

/** Returns a replay of the failover that follows the large topic's creation, which stops while the controller loads. */
export function loadingReplay(minPartitions: number): Replay {
  const electedAt = 'firstAt("ControllerElected", latestAt("TopicCreated"))';
  return {
    from: electedAt,
    until: `${electedAt} + ${HALF_LOADED} * failoverMs(${minPartitions}) / 1000`,
    shows: `partitions() >= ${minPartitions} && unavailable() > 0 && since("ControllerElected") < quiet("LeaderElected")`,
  };
}
