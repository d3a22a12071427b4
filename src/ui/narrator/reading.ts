import { partitionOf } from '../../projection/narration/event-subject.ts';
import { likewise, narrateLoss, type LostLeader } from '../../projection/narration/for-focus.ts';
import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText, type Language, type Sentence } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import { isPassing, leaderFirst, lossBy, nextTurn } from './failover.ts';
import { isAlike } from './headline.ts';
import { isAnswer, newsOf, type Heard } from './news.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';

/** An event, with what is told in one breath with it. */
interface Telling {
  readonly told: EventView | null;
  /** Events of its kind in its moment, itself not counted. */
  readonly alike: number;
  /** Other partitions whose ISR changed in the same way; they are named, and not counted. */
  readonly others: readonly string[];
  readonly lost: LostLeader | null;
}

/** The sentence that is being read. */
export interface Reading extends Telling {
  /** Other headlines that came and went while the sentence before was read. */
  readonly passedOver: number;
  /** The last event that was told or counted. */
  readonly throughId: number;
  /** When one has read it, on the reader's clock. */
  readonly untilMs: number;
}

export const NOTHING_READ: Reading = {
  told: null,
  alike: 0,
  others: [],
  lost: null,
  passedOver: 0,
  throughId: -1,
  untilMs: 0,
};

const MS_PER_LETTER = 50;
/** A syllable of Korean says as much as two letters. */
const SYLLABLES = /[가-힣]/g;
const LEAST_MS = 1500;

export function sentenceOf(servers: Servers, language: Language, { told, lost, others }: Telling): Sentence {
  if (told === null) return [];
  return lost === null
    ? [...narrate(servers, language, told), ...likewise(language, told, others)]
    : narrateLoss(servers, language, told, lost);
}

export function readingMs(servers: Servers, language: Language, telling: Telling): number {
  const text = plainText(sentenceOf(servers, language, telling));
  return Math.max(LEAST_MS, (text.length + (text.match(SYLLABLES)?.length ?? 0)) * MS_PER_LETTER);
}

interface ReadingNow extends Heard {
  readonly language: Language;
  readonly nowMs: number;
  /** Time runs by itself; who steps through it wants to see each moment at once. */
  readonly isPlaying: boolean;
}

/**
 * What to read now: the sentence stays until one can have read it, and then follows the next turn of the partition in focus, or else the latest news; what came
 * between is counted. Whoever gives a command has stopped reading: what comes of it is told at once.
 */
export function readOn(before: Reading, now: ReadingNow): Reading {
  const { events, lastBeforeDeed, language, nowMs, isPlaying } = now;
  const latest = leaderFirst(newsOf(now), now);
  const isReading = isPlaying && nowMs < before.untilMs;
  if (isSame(latest, before.told))
    return latest === null || isReading ? before : retold(before, tellingOf(latest, now), now);
  if (isPlaying && latest !== null && isPassing(latest, now))
    return readOn(before, { ...now, events: events.filter(({ id }) => id < latest.id) });
  const read = events.findLast((told) => isSame(told, before.told));
  const goesOn = read !== undefined && (latest === null || latest.id > read.id);
  // The next command does not bring back the headline from before the last one's answer.
  if (read !== undefined && !goesOn && isAnswer(read)) return before;
  const isOfDeed =
    goesOn && latest !== null && lastBeforeDeed !== null && read.id <= lastBeforeDeed && latest.id > lastBeforeDeed;
  if (goesOn && isReading && !isOfDeed) return before;
  if (latest === null) return NOTHING_READ;
  const unread =
    goesOn && isPlaying ? events.filter(({ id, event }) => id > read.id && importanceOf(event) === 'headline') : [];
  const waiting = isOfDeed ? [] : unread.filter(({ id, atUs }) => id <= latest.id && atUs >= now.oldestUs);
  const next = nextTurn(waiting, now) ?? latest;
  const throughId = next === latest ? (events.at(-1)?.id ?? -1) : next.id;
  const passed = unread.filter(
    (told) =>
      told.id > before.throughId && told.id <= throughId && !isAlike(told, next) && !isAlike(told, read ?? next),
  );
  const telling = tellingOf(next, now);
  return {
    ...telling,
    passedOver: passed.length,
    throughId,
    untilMs: nowMs + readingMs(now.cluster.run.servers, language, telling),
  };
}

function tellingOf(told: EventView, now: Heard): Telling {
  const alike = now.events.filter((other) => other !== told && isAlike(other, told));
  if (told.event.type !== 'IsrChanged') return { told, alike: alike.length, others: [], lost: lossBy(told, now) };
  const keys = new Set(alike.flatMap((other) => partitionOf(other) ?? []));
  return { told, alike: 0, others: [...keys].filter((key) => key !== partitionOf(told)).toSorted(), lost: null };
}

/** The same event is told anew when more partitions have followed, or another one is in focus; a loss also when more brokers have, or a producer has come to feel it. */
function retold(before: Reading, telling: Telling, { cluster, language, nowMs }: ReadingNow): Reading {
  const { others, lost, alike } = telling;
  const hasGrown =
    lost !== null && (alike !== before.alike || (lost.producer !== null && before.lost?.producer === null));
  if (others.length === before.others.length && lost?.key === before.lost?.key && !hasGrown) return before;
  return { ...before, ...telling, untilMs: nowMs + readingMs(cluster.run.servers, language, telling) };
}

/** Numbers alone do not tell: each branch counts on from its fork. */
function isSame(a: EventView | null, b: EventView | null): boolean {
  return a?.id === b?.id && a?.atUs === b?.atUs && a?.host === b?.host && a?.event.type === b?.event.type;
}
