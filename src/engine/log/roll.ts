import { copyLog, type LogState } from './log-state.ts';
import { assignFields } from '../kernel/mutable.ts';
import { assert } from '../kernel/assert.ts';
import { arrayPush } from '../kernel/persistent-array.ts';
import type { Offset } from '../kernel/units.ts';
import { flushUpTo } from './flush.ts';
import { LOG_OWNER, UNAWAITED_OPERATION, type LogScope } from './log-scope.ts';
import { takeSnapshot } from './producer-store.ts';
import { markSegmentsDeleted } from './delayed-deletion.ts';
import { createSegment, sealIndexes } from './segment.ts';

/**
 * Starts a new active segment at max(`expectedOffset`, logEndOffset) (UnifiedLog.roll). It trims the old indexes,
 * writes a producer snapshot and flushes in the background, which then advances the recovery point to the new base.
 */
export function rollSegment(log: LogState, expectedOffset: Offset, scope: LogScope): LogState {
  const baseOffset = Math.max(expectedOffset, log.logEndOffset);
  const rolled =
    log.active.baseOffset === baseOffset ? replaceEmptyActive(log, scope) : sealActive(log, baseOffset, scope);
  const { store, path } = takeSnapshot({ ...rolled.producers, mapEndOffset: baseOffset }, log.dir, scope);
  if (path !== null) scope.effects.push({ type: 'flush', owner: LOG_OWNER, operation: UNAWAITED_OPERATION, path });
  return flushUpTo({ ...rolled, producers: store }, baseOffset, scope, 'roll');
}

function sealActive(log: LogState, baseOffset: Offset, scope: LogScope): LogState {
  assert(baseOffset > log.active.baseOffset, 'a new segment above the active one');
  const rolled = arrayPush(log.rolled, sealIndexes(log.active, scope));
  return assignFields(copyLog(log), { rolled, active: createSegment(log.dir, baseOffset, log.config, scope) });
}

/**
 * Recreates an empty active segment that must roll at its own base offset, because its index is full or an offset would
 * overflow.
 */
function replaceEmptyActive(log: LogState, scope: LogScope): LogState {
  assert(log.active.sizeBytes === 0, 'an empty active segment to replace');
  const retired = markSegmentsDeleted(log, [log.active], scope);
  return { ...retired, active: createSegment(log.dir, log.active.baseOffset, log.config, scope) };
}
