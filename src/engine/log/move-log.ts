import { assignFields } from '../kernel/mutable.ts';
import { arrayFrom, arrayToList } from '../kernel/persistent-array.ts';
import { segmentPaths } from './file-names.ts';
import type { LogScope } from './log-scope.ts';
import { copyLog, logName, type LogState } from './log-state.ts';
import type { Segment } from './segment.ts';

/** Moves an open log's directory into the log dir whose prefix is `parent`. */
export function moveLog(log: LogState, parent: string, scope: LogScope): LogState {
  const dir = parent + logName(log);
  scope.effects.push({ type: 'rename', from: log.dir, to: dir });
  const moved = (segment: Segment): Segment => ({ ...segment, paths: segmentPaths(dir, segment.baseOffset) });
  return assignFields(copyLog(log), {
    dir,
    rolled: arrayFrom(arrayToList(log.rolled).map(moved)),
    active: moved(log.active),
    deletions: log.deletions.map(({ dueMs, paths }) => ({
      dueMs,
      paths: paths.map((path) => dir + path.slice(log.dir.length)),
    })),
  });
}
