import { assert } from '../../kernel/assert.ts';
import type { ConfigTexts } from '../../log/log-config.ts';
import { logName, type LogState } from '../../log/log-state.ts';
import { releaseOf } from '../../configs/config-tables.ts';

/** One entry of `log.dirs`, modelled as a separate disk. */
export interface LogDir {
  /** The configured path, which also appears in Kafka's messages. */
  readonly path: string;
  /** The prefix of its files on the machine's disk, such as `data-1/`. It is empty if there is only one log dir. */
  readonly prefix: string;
}

/**
 * The online log dirs (LogManager.liveLogDirs) and those that have failed since the process started, each in `log.dirs`
 * order.
 */
export interface LogDirs {
  readonly online: readonly LogDir[];
  readonly offline: readonly LogDir[];
}

const DEFAULT_LOG_DIR = '/tmp/kafka-logs';

/** Resolves the log dirs from `log.dirs`, then `log.dir`, then Kafka's default. */
export function resolveLogDirs(texts: ConfigTexts): readonly LogDir[] {
  const paths = splitPaths(texts['log.dirs'] ?? texts['log.dir'] ?? DEFAULT_LOG_DIR);
  assert(paths.length > 0, 'At least one log directory must be defined via log.dirs or log.dir.');
  if (paths.length === 1) return paths.map((path) => ({ path, prefix: '' }));
  return paths.map((path) => ({ path, prefix: `${path.replace(/^\/+/, '')}/` }));
}

/** Returns Kafka's error message if a directory is listed twice, or null (LogManager.createAndValidateLogDirs). */
export function duplicateLogDir(dirs: readonly LogDir[]): string | null {
  const isTwice = dirs.some((dir, i) => dirs.findIndex((other) => other.prefix === dir.prefix) !== i);
  return isTwice ? `Duplicate log directory found: ${namesOf(dirs)}` : null;
}

export function namesOf(dirs: readonly LogDir[]): string {
  return dirs.map((dir) => dir.path).join(', ');
}

/** Returns the online log dir that contains a file, or undefined if its log dir is offline. */
export function logDirOfPath(dirs: LogDirs, path: string): LogDir | undefined {
  return dirs.online.find((dir) => path.startsWith(dir.prefix));
}

export function withoutDir(dirs: LogDirs, failed: LogDir): LogDirs {
  return { online: dirs.online.filter((dir) => dir.prefix !== failed.prefix), offline: [...dirs.offline, failed] };
}

/** Returns the prefix of the log dir that contains a log. */
export function prefixOfLog(log: Pick<LogState, 'dir' | 'topic' | 'partition'>): string {
  return log.dir.slice(0, log.dir.length - logName(log).length);
}

/** Returns the online log dir with the fewest logs. Ties go to the first in `log.dirs` (LogManager.nextLogDirs). */
export function nextLogDir(dirs: LogDirs, allLogs: () => readonly LogState[]): LogDir | undefined {
  if (dirs.online.length <= 1) return dirs.online[0];
  const logs = allLogs();
  let next: { readonly dir: LogDir; readonly count: number } | undefined;
  for (const dir of dirs.online) {
    const count = logs.filter((log) => prefixOfLog(log) === dir.prefix).length;
    if (next === undefined || count < next.count) next = { dir, count };
  }
  return next?.dir;
}

/** Returns the paths of the log dirs that take no new replicas, where `*` means all (KIP-1066). */
export function cordonedPaths(texts: ConfigTexts): readonly string[] {
  return releaseOf(texts) === '3.9' ? [] : splitPaths(texts['cordoned.log.dirs'] ?? '');
}

export function isCordoned(dir: LogDir, texts: ConfigTexts): boolean {
  return cordonedPaths(texts).some((path) => path === '*' || path === dir.path);
}

function splitPaths(list: string): readonly string[] {
  return list
    .split(',')
    .map((path) => path.trim().replace(/\/+$/, ''))
    .filter((path) => path !== '');
}
