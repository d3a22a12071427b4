import type { EventView } from '../../projection/view.ts';
import { matches } from '../../scenario/claims/values.ts';
import type { Lesson } from '../format/lesson.ts';
import { parseEventPattern } from '../../runtime/expressions/pattern.ts';
import { isRecorded, recordedEvents, type RecordedEvent } from './recorded.ts';

/** Returns the lesson with its second timeline in place of the first, or null if it has none. */
export function withSecondRecording(lesson: Lesson): Lesson | null {
  const { alsoRecorded } = lesson;
  return alsoRecorded === undefined
    ? null
    : { ...lesson, recorded: alsoRecorded.recorded, anchor: alsoRecorded.anchor };
}

/** Returns the action in the recording that defines time zero. */
export function realAnchorOf({ recorded = '', anchor }: Lesson): RecordedEvent | undefined {
  return isRecorded(recorded)
    ? recordedEvents(recorded).find(({ operatorAction }) => anchor === undefined || operatorAction === anchor.real)
    : undefined;
}

/** Returns the matching action among the events of `eventsShown`. */
export function anchorIn(lesson: Lesson, events: readonly EventView[]): EventView | undefined {
  const patterns = (lesson.anchor?.here ?? []).map(parseEventPattern).filter((pattern) => typeof pattern !== 'string');
  return events.find((one) => patterns.some((pattern) => matches(one, pattern)));
}

export function eventsShown({ anchor }: Lesson, events: readonly EventView[], openedUs: number): readonly EventView[] {
  return events.filter(({ atUs }) => atUs >= (anchor?.sinceMs === undefined ? openedUs : anchor.sinceMs * 1000));
}
