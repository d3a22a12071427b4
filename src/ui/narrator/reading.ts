import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText, type Language } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import { SAME_MOMENT_US } from './headline.ts';
import { isAnswer, newsOf, type Heard } from './news.ts';

/** The sentence that is being read. */
export interface Reading {
  readonly told: EventView | null;
  /** Events of its kind in its moment, itself not counted. */
  readonly alike: number;
  /** Other headlines that came and went while the sentence before was read. */
  readonly passedOver: number;
  /** When one has read it, on the reader's clock. */
  readonly untilMs: number;
}

export const NOTHING_READ: Reading = { told: null, alike: 0, passedOver: 0, untilMs: 0 };

const MS_PER_LETTER = 50;
/** A syllable of Korean says as much as two letters. */
const SYLLABLES = /[가-힣]/g;
const LEAST_MS = 1500;

export function readingMs(language: Language, told: EventView): number {
  const text = plainText(narrate(language, told));
  return Math.max(LEAST_MS, (text.length + (text.match(SYLLABLES)?.length ?? 0)) * MS_PER_LETTER);
}

interface ReadingNow extends Heard {
  readonly language: Language;
  readonly nowMs: number;
  /** Time runs by itself; who steps through it wants to see each moment at once. */
  readonly isPlaying: boolean;
}

/**
 * What to read now: the sentence stays until one can have read it, and then the latest news follows; what came between is counted. Whoever gives a command
 * has stopped reading: what comes of it is told at once.
 */
export function readOn(before: Reading, now: ReadingNow): Reading {
  const { events, lastBeforeDeed, language, nowMs, isPlaying } = now;
  const latest = newsOf(now);
  if (isSame(latest, before.told)) return before;
  const read = events.findLast((told) => isSame(told, before.told));
  const goesOn = read !== undefined && (latest === null || latest.id > read.id);
  // The next command does not bring back the headline from before the last one's answer.
  if (read !== undefined && !goesOn && isAnswer(read)) return before;
  const isOfDeed = goesOn && latest !== null && lastBeforeDeed !== null && read.id <= lastBeforeDeed && latest.id > lastBeforeDeed;
  if (goesOn && isPlaying && nowMs < before.untilMs && !isOfDeed) return before;
  if (latest === null) return NOTHING_READ;
  const alike =
    countBack(
      events,
      (told) => told.atUs >= latest.atUs - SAME_MOMENT_US,
      (told) => told.event.type === latest.event.type,
    ) - 1;
  const fromId = before.told?.id ?? 0;
  const between =
    goesOn && isPlaying
      ? countBack(
          events,
          (told) => told.id > fromId,
          (told) => importanceOf(told.event) === 'headline' && !isAlike(told, before.told),
        ) -
        1 -
        alike
      : 0;
  return { told: latest, alike, passedOver: Math.max(0, between), untilMs: nowMs + readingMs(language, latest) };
}

/** Such were counted with that sentence, and so not passed over. */
function isAlike(told: EventView, read: EventView | null): boolean {
  return read !== null && told.event.type === read.event.type && told.atUs - read.atUs <= SAME_MOMENT_US;
}

/** Numbers alone do not tell: each branch counts on from its fork. */
function isSame(a: EventView | null, b: EventView | null): boolean {
  return a?.id === b?.id && a?.atUs === b?.atUs && a?.host === b?.host && a?.event.type === b?.event.type;
}

/** Of the latest events, as long as the first condition holds, those that the second is about. */
function countBack(events: readonly EventView[], goOn: (told: EventView) => boolean, counts: (told: EventView) => boolean): number {
  let count = 0;
  for (let i = events.length - 1; i >= 0; i--) {
    const told = events[i];
    if (told === undefined || !goOn(told)) break;
    if (counts(told)) count += 1;
  }
  return count;
}
