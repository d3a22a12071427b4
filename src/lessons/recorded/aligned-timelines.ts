import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import type { Lesson } from '../format/lesson.ts';
import { anchorIn, realAnchorOf } from './anchor.ts';
import { isRecorded, recordedEvents } from './recorded.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';
import type { Language } from '../../engine/kernel/language.ts';

export interface AlignedRow {
  /** The time relative to the anchor. */
  readonly seconds: number;
  readonly text: string;
  readonly isReal: boolean;
  readonly isAction: boolean;
}

const MAX_ROWS = 40;

/**
 * Merges the recording with the events of `eventsShown`, aligned at the anchor. A run without the anchor action contributes no
 * rows.
 */
export function alignTimelines(
  servers: Servers,
  lesson: Lesson,
  events: readonly EventView[],
  language: Language,
): readonly AlignedRow[] {
  return [...realRows(lesson, language), ...simulatedRows(servers, lesson, events, language)].toSorted(
    (a, b) => a.seconds - b.seconds,
  );
}

/** Returns the recorded rows, including those before the anchor for context. */
function realRows(lesson: Lesson, language: Language): readonly AlignedRow[] {
  const { recorded = '' } = lesson;
  const zero = realAnchorOf(lesson);
  if (zero === undefined || !isRecorded(recorded)) return [];
  return recordedEvents(recorded).map(({ seconds, words, operatorAction }) => ({
    seconds: seconds - zero.seconds,
    text: words[language],
    isReal: true,
    isAction: operatorAction !== null,
  }));
}

function simulatedRows(
  servers: Servers,
  lesson: Lesson,
  events: readonly EventView[],
  language: Language,
): readonly AlignedRow[] {
  const notable = events.filter(({ event }) => importanceOf(event) !== 'quiet');
  const zero = lesson.anchor === undefined ? notable[0] : anchorIn(lesson, events);
  if (zero === undefined) return [];
  const before = notable
    .filter(({ id, event }) => id < zero.id && importanceOf(event) === 'headline')
    .slice(-MAX_ROWS / 2);
  return [...before, ...notable.filter(({ id }) => id >= zero.id).slice(0, MAX_ROWS)].map((one) => ({
    seconds: (one.atUs - zero.atUs) / 1_000_000,
    text: plainText(narrate(servers, language, one)),
    isReal: false,
    isAction: one === zero,
  }));
}
