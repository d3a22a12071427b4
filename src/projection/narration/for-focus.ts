import type { EventView } from '../view.ts';
import { narrate } from './narrate.ts';
import { forFocusEn } from './for-focus-en.ts';
import { forFocusKo } from './for-focus-ko.ts';
import { say, type Sentence } from './sentence.ts';
import { isrChange } from './format.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { catalog, type Language } from '../../engine/kernel/language.ts';

const STRINGS = catalog({ en: forFocusEn, ko: forFocusKo });

/** A partition whose leader just went down. No trace event reports this, because the cluster has not noticed yet. */
export interface LostLeader {
  readonly key: string;
  /** A running producer of the topic that has records for that broker, if any. */
  readonly producer: string | null;
}

/** Narrates a broker's kill or power loss, for a user who is focused on a partition that it led. */
export function narrateLeaderLoss(
  servers: Servers,
  language: Language,
  entry: EventView,
  { key, producer }: LostLeader,
): Sentence {
  const strings = STRINGS[language];
  const lost = strings.lostLeader(key);
  // The power loss sentence must report the lost bytes, which leaves no space for the producer.
  if (entry.event.type !== 'ProcessKilled') return [...narrate(servers, language, entry), ...say` `, ...lost];
  const killed = strings.killed(brokerIdOf(servers, entry.host) ?? '');
  return [...killed, ...lost, ...(producer === null ? [] : strings.retrying(producer))];
}

const MAX_NAMED = 2;

/**
 * Returns a sentence to append to an ISR change, listing other partitions whose ISR the same brokers left or joined.
 */
export function narrateSimilarIsrChanges(language: Language, { event }: EventView, keys: readonly string[]): Sentence {
  if (keys.length === 0 || event.type !== 'IsrChanged') return [];
  const { removed, added } = isrChange(event);
  const strings = STRINGS[language];
  const names = keys.length <= MAX_NAMED ? keys.join(', ') : strings.morePartitions(keys.length);
  if (removed.length > 0 && added.length === 0) return strings.alsoLeft(names, removed.length);
  if (added.length > 0 && removed.length === 0) return strings.alsoJoined(names, added.length);
  return added.length === 0 ? strings.alsoUnchanged(names) : strings.alsoChanged(names);
}

/** Returns a short sentence about a rejected command, without the tool's output. Other events return null. */
export function narrateCommandResult(language: Language, { event }: EventView): Sentence | null {
  return event.type === 'CommandRefused' ? STRINGS[language].commandRejected(event.error) : null;
}
