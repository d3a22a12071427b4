import type { BrokerView } from '../../projection/view.ts';

/** The most severe fault of a broker's disk, and its effect on the replicas. */
export interface DiskFault {
  /**
   * `broken`: EIO. `full`: ENOSPC. `offline`: the disk is repaired, but the broker will not use it until it restarts.
   */
  readonly kind: 'broken' | 'full' | 'offline' | 'slow';
  /** The affected log dirs, if the broker still has a healthy one. Empty if the whole disk is affected. */
  readonly dirs: readonly string[];
  readonly slowFactor: number;
  /** The space left on a nearly full disk. */
  readonly freeBytes: number;
  readonly replicaCount: number;
  /** The number of replicas that are unavailable because the broker is down or their log dir is offline. */
  readonly downCount: number;
  /** The broker has no other log dir, so its next access to the disk will stop it. */
  readonly isOnlyDir: boolean;
}

export function diskFaultOf(broker: BrokerView): DiskFault | null {
  const { disk, logDirs, offlineLogDirs, replicas } = broker;
  const { freeBytes = null, failedDirs = [], slowFactor = 1 } = disk.faults ?? {};
  const brokenDirs = logDirs.length < 2 ? [] : logDirs.filter((dir) => failedDirs.includes(dir.replace(/^\/+/, '')));
  const isEntireDisk = failedDirs.includes('') || (logDirs.length > 1 && brokenDirs.length === logDirs.length);
  const kind =
    isEntireDisk || brokenDirs.length > 0
      ? 'broken'
      : freeBytes !== null
        ? 'full'
        : offlineLogDirs.length > 0
          ? 'offline'
          : slowFactor > 1
            ? 'slow'
            : null;
  if (kind === null) return null;
  const isRunning = broker.process === 'running' || broker.process === 'stopping' || broker.process === 'paused';
  return {
    kind,
    dirs: isEntireDisk ? [] : kind === 'broken' ? brokenDirs : kind === 'offline' ? offlineLogDirs : [],
    slowFactor,
    freeBytes: freeBytes ?? 0,
    replicaCount: replicas.length,
    downCount: isRunning ? replicas.filter((replica) => replica.role === 'failed').length : replicas.length,
    isOnlyDir: logDirs.length - offlineLogDirs.length < 2,
  };
}
