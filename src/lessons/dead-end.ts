import type { InstantUs } from '../engine/kernel/units.ts';
import { countMoves, setsLoad, type LearnerAction } from './actions.ts';
import { currentPhase, type OpenLesson } from './open-lesson.ts';
import { isReady, MAX_SOLUTION_S } from './solution.ts';
import type { LocalizedText } from '../engine/kernel/language.ts';

/** Why a task makes no progress, and from where it can be tried again. */
export interface DeadEnd {
  /** The lesson's own explanation. Without one, the goals may still be reachable in another way. */
  readonly reason: LocalizedText | null;
  /** The actions that the solution does not have at that point, oldest first. */
  readonly detours: readonly LearnerAction[];
  /** The time of the first detour, or else of the opening. */
  readonly rewindUs: InstantUs;
}

/** The seconds of playback without an action or a goal after which a detour is reported. */
const PATIENCE_S = 20;

/** Returns what to tell a learner whose task has gone wrong or stalled, or null while it makes progress. */
export function deadEndOf(open: OpenLesson, nowUs: InstantUs): DeadEnd | null {
  const { lesson, actions, values, reached, openedUs } = open;
  const last = actions.at(-1);
  if (currentPhase(open) !== 'doing' || open.end !== null || nowUs <= (last?.atUs ?? openedUs)) return null;
  // Trying other listeners or another load needs no rewind, because the next attempt replaces them.
  const isReplaceable = ({ command }: LearnerAction): boolean =>
    command.type === 'configureNetwork' || (lesson.run.cluster.hardware !== undefined && setsLoad(command));
  const detours = actions.filter((action) => action.kind !== 'move' && !isReplaceable(action));
  const reason = lesson.task.deadEnds?.find(({ when }) => values[when] === true) ?? null;
  const deadEnd = { reason, detours, rewindUs: detours[0]?.atUs ?? openedUs };
  // The lesson's explanation is about a wrong action, so a right one that merely came early is kept.
  if (reason !== null)
    return { ...deadEnd, rewindUs: detours.find(({ kind }) => kind === 'other')?.atUs ?? deadEnd.rewindUs };
  const progressUs = Math.max(last?.atUs ?? openedUs, ...reached.map((atUs) => atUs ?? 0));
  const waitedS = (nowUs - progressUs) / 1_000_000 / (lesson.run.speed ?? 1);
  if (detours.length > 0) return waitedS > PATIENCE_S ? deadEnd : null;
  // A learner whose next move is possible is only taking their time.
  const next = lesson.solution[countMoves(actions)];
  return waitedS > MAX_SOLUTION_S && (next === undefined || !isReady(next, values)) ? deadEnd : null;
}
