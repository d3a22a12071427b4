import { innerMap } from './inner-map.ts';
import { partitionKey, type Invariant } from './invariant.ts';

/**
 * Checks that controller epochs, leader epochs, each server's zxids and each leader's high watermark never decrease. A
 * replica does not return to an older leader epoch until it is stopped or its broker restarts.
 */
export function epochsNeverGoBack(): Invariant {
  const highest = new Map<string, number>();
  /** The high watermark of each leader in its current epoch, by partition and host. */
  const leaders = new Map<string, Map<string, { readonly leaderEpoch: number; readonly highWatermark: number }>>();
  const controllers = new Set<number>();
  const elections = new Map<string, { readonly controllerEpoch: number; readonly leaderEpoch: number }>();
  return {
    id: 'epochs-never-go-back',
    partitionTables: [highest, leaders, elections],
    events: [
      'ControllerElected',
      'LeaderElected',
      'HighWatermarkAdvanced',
      'BecameLeader',
      'BecameFollower',
      'ReplicaStopped',
      'ProcessStarted',
      'ZooKeeperTransactionApplied',
    ],
    onTrace(record, checkerState) {
      const { event } = record;
      const reportViolation = (detail: string): void => {
        checkerState.violations.push({ invariant: 'epochs-never-go-back', at: record.id, detail });
      };
      const rises = (key: string, value: number, strictly: boolean): void => {
        const before = highest.get(key);
        if (before !== undefined && (strictly ? value <= before : value < before)) {
          reportViolation(`${key} went from ${before} to ${value}`);
        }
        highest.set(key, value);
      };
      switch (event.type) {
        case 'ControllerElected':
          // A paused controller may learn of its election after later ones, but an epoch never has two controllers.
          if (controllers.has(event.controllerEpoch))
            reportViolation(`controller epoch ${event.controllerEpoch} began twice`);
          controllers.add(event.controllerEpoch);
          return;
        case 'LeaderElected': {
          // A deposed controller may learn of its own write late. That write must be older than all of its successor's.
          const newest = elections.get(partitionKey(event));
          if (newest !== undefined && event.controllerEpoch < newest.controllerEpoch) {
            if (event.leaderEpoch > newest.leaderEpoch)
              reportViolation(
                `leader epoch of ${partitionKey(event)} is ${event.leaderEpoch} by a controller before the one of ${newest.leaderEpoch}`,
              );
            return;
          }
          elections.set(partitionKey(event), event);
          return rises(`leader epoch of ${partitionKey(event)}`, event.leaderEpoch, false);
        }
        case 'HighWatermarkAdvanced': {
          if (event.role !== 'leader') return;
          const hosts = innerMap(leaders, partitionKey(event));
          const before = hosts.get(record.host);
          if (before?.leaderEpoch === event.leaderEpoch && event.highWatermark < before.highWatermark)
            reportViolation(
              `high watermark of ${partitionKey(event)} led by ${event.brokerId} in epoch ${event.leaderEpoch} since ${record.host} went from ${before.highWatermark} to ${event.highWatermark}`,
            );
          hosts.set(record.host, event);
          return;
        }
        case 'ReplicaStopped':
          highest.delete(replicaEpoch(event, record.host));
          return;
        case 'BecameFollower':
          return rises(replicaEpoch(event, record.host), event.leaderEpoch, false);
        case 'BecameLeader':
          rises(replicaEpoch(event, record.host), event.leaderEpoch, false);
          // A restarted broker may lead the same epoch again from an older high watermark checkpoint.
          leaders.get(partitionKey(event))?.delete(record.host);
          return;
        case 'ProcessStarted':
          // A server that lost its page cache replays its log from the start, and a broker knows no leader epochs.
          for (const key of highest.keys()) if (key.endsWith(` by ${record.host}`)) highest.delete(key);
          return;
        case 'ZooKeeperTransactionApplied':
          return rises(`zxid applied by ${record.host}`, event.zxid, true);
        default:
          return;
      }
    },
  };
}

function replicaEpoch(event: { readonly topic: string; readonly partition: number }, host: string): string {
  return `leader epoch of ${partitionKey(event)} used by ${host}`;
}
