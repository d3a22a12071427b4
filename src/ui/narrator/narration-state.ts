import { partitionOf } from '../../projection/narration/event-subject.ts';
import {
  narrateSimilarIsrChanges,
  narrateLeaderLoss,
  type LostLeader,
  narrateCommandResult,
} from '../../projection/narration/for-focus.ts';
import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText, type Sentence } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import { isTransient, leaderFirst, lostLeaderOf, nextKeyEvent } from './failover.ts';
import { isAlike } from '../../projection/story/narration/headline.ts';
import { isCommandResult, selectNarratedEvent, type NarratorInput } from './select-event.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';
import type { Language } from '../../engine/kernel/language.ts';
import { letterCount } from '../i18n/letter-count.ts';

/** An event and the related events narrated with it. */
interface NarratedEvent {
  readonly entry: EventView | null;
  /** The other partitions with the same ISR change, which are named instead of counted. */
  readonly others: readonly string[];
  readonly lost: LostLeader | null;
}

/** The sentence that the narrator is showing. */
export interface NarrationState extends NarratedEvent {
  /** The number of headlines skipped while the previous sentence was shown. */
  readonly skipped: number;
  /** The last event that was narrated or counted. */
  readonly throughId: number;
  /** The wall time at which its reading time ends. */
  readonly untilMs: number;
}

export const NO_NARRATION: NarrationState = {
  entry: null,
  others: [],
  lost: null,
  skipped: 0,
  throughId: -1,
  untilMs: 0,
};

const MS_PER_LETTER = 50;
const MIN_READING_MS = 1500;

export function sentenceOf(servers: Servers, language: Language, { entry, lost, others }: NarratedEvent): Sentence {
  if (entry === null) return [];
  return lost === null
    ? (narrateCommandResult(language, entry) ?? [
        ...narrate(servers, language, entry),
        ...narrateSimilarIsrChanges(language, entry, others),
      ])
    : narrateLeaderLoss(servers, language, entry, lost);
}

export function readingMs(servers: Servers, language: Language, narrated: NarratedEvent): number {
  return Math.max(MIN_READING_MS, letterCount(plainText(sentenceOf(servers, language, narrated))) * MS_PER_LETTER);
}

interface NarrationContext extends NarratorInput {
  readonly language: Language;
  readonly nowMs: number;
  /** True during playback. When stepping, the narration updates immediately. */
  readonly isPlaying: boolean;
}

/**
 * Returns the next narration state. A sentence stays for its reading time and is followed by the focused partition's
 * next key event or the latest event, with skipped ones counted. The result of a user command is narrated immediately.
 */
export function nextNarration(before: NarrationState, now: NarrationContext): NarrationState {
  const { events, lastEventBeforeCommand, language, nowMs, isPlaying } = now;
  const latest = leaderFirst(selectNarratedEvent(now), now);
  const isReading = isPlaying && nowMs < before.untilMs;
  if (isSame(latest, before.entry))
    return latest === null || isReading ? before : refreshNarration(before, narratedEventOf(latest, now), now);
  if (isPlaying && latest !== null && isTransient(latest, now))
    return nextNarration(before, { ...now, events: events.filter(({ id }) => id < latest.id) });
  const read = events.findLast((entry) => isSame(entry, before.entry));
  const stackDirection = read !== undefined && (latest === null || latest.id > read.id);
  // A new command must not bring back the headline from before the previous command's result.
  if (read !== undefined && !stackDirection && isCommandResult(read)) return before;
  const isCommandEffect =
    stackDirection &&
    latest !== null &&
    lastEventBeforeCommand !== null &&
    read.id <= lastEventBeforeCommand &&
    latest.id > lastEventBeforeCommand;
  if (stackDirection && isReading && !isCommandEffect) return before;
  if (latest === null) return NO_NARRATION;
  const unread =
    stackDirection && isPlaying
      ? events.filter(({ id, event }) => id > read.id && importanceOf(event) === 'headline')
      : [];
  const waiting = isCommandEffect ? [] : unread.filter(({ id, atUs }) => id <= latest.id && atUs >= now.oldestUs);
  // A resumed process reacts in the same instant, which must not hide the user's own action.
  const action = isCommandEffect
    ? unread.findLast((entry) => entry.event.type === 'ProcessResumed' && entry.id > lastEventBeforeCommand)
    : undefined;
  const next = action ?? nextKeyEvent(waiting, now) ?? latest;
  const throughId = next === latest ? (events.at(-1)?.id ?? -1) : next.id;
  const passed = unread.filter(
    (entry) =>
      entry.id > before.throughId && entry.id <= throughId && !isAlike(entry, next) && !isAlike(entry, read ?? next),
  );
  const narrated = narratedEventOf(next, now);
  return {
    ...narrated,
    skipped: passed.length,
    throughId,
    untilMs: nowMs + readingMs(now.cluster.run.servers, language, narrated),
  };
}

function narratedEventOf(entry: EventView, now: NarratorInput): NarratedEvent {
  if (entry.event.type !== 'IsrChanged') return { entry, others: [], lost: lostLeaderOf(entry, now) };
  const alike = now.events.filter((other) => other !== entry && isAlike(other, entry));
  const keys = new Set(alike.flatMap((other) => partitionOf(other) ?? []));
  return { entry, others: [...keys].filter((key) => key !== partitionOf(entry)).toSorted(), lost: null };
}

/**
 * Updates the sentence for the same event if more partitions are affected, the focus changed, or a producer
 * started retrying.
 */
function refreshNarration(
  before: NarrationState,
  narrated: NarratedEvent,
  { cluster, language, nowMs }: NarrationContext,
): NarrationState {
  const { others, lost } = narrated;
  const hasGrown = lost !== null && lost.producer !== null && before.lost?.producer === null;
  if (others.length === before.others.length && lost?.key === before.lost?.key && !hasGrown) return before;
  return { ...before, ...narrated, untilMs: nowMs + readingMs(cluster.run.servers, language, narrated) };
}

/** Compares more than ids, because branches reuse them after a fork. */
function isSame(a: EventView | null, b: EventView | null): boolean {
  return a?.id === b?.id && a?.atUs === b?.atUs && a?.host === b?.host && a?.event.type === b?.event.type;
}
