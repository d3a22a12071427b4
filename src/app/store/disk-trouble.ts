import type { BrokerView } from '../../projection/view.ts';

/** What is wrong with a broker's disk, the worst first, and what that does to its replicas. */
export interface DiskTrouble {
  /** `broken`: EIO. `full`: ENOSPC. `offline`: the disk is sound again, the broker does not use it before its next start. */
  readonly kind: 'broken' | 'full' | 'offline' | 'slow';
  /** Log dirs that it is about, on a broker with several and another one left; else it is the whole disk. */
  readonly dirs: readonly string[];
  readonly slowFactor: number;
  /** Room that is left on a disk that is as good as full. */
  readonly freeBytes: number;
  readonly replicaCount: number;
  /** Replicas that nobody can read or write, as the broker is down or their log dir offline. */
  readonly downCount: number;
  /** Its next access to the bad disk ends a broker that has no other log dir. */
  readonly isOnlyDir: boolean;
}

export function diskTrouble(broker: BrokerView): DiskTrouble | null {
  const { disk, logDirs, offlineLogDirs, replicas } = broker;
  const { freeBytes = null, failedDirs = [], slowFactor = 1 } = disk.faults ?? {};
  const brokenDirs = logDirs.length < 2 ? [] : logDirs.filter((dir) => failedDirs.includes(dir.replace(/^\/+/, '')));
  const isWhole = failedDirs.includes('') || (logDirs.length > 1 && brokenDirs.length === logDirs.length);
  const kind =
    isWhole || brokenDirs.length > 0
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
    dirs: isWhole ? [] : kind === 'broken' ? brokenDirs : kind === 'offline' ? offlineLogDirs : [],
    slowFactor,
    freeBytes: freeBytes ?? 0,
    replicaCount: replicas.length,
    downCount: isRunning ? replicas.filter((replica) => replica.role === 'failed').length : replicas.length,
    isOnlyDir: logDirs.length - offlineLogDirs.length < 2,
  };
}
