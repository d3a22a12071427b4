import type { EventView } from '../view.ts';
import { narrate } from './narrate.ts';
import { koreanSentence } from './particles.ts';
import { say, span, type Language, type Sentence } from './sentence.ts';
import { isrChange } from './format.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';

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
  const isEnglish = language === 'en';
  const lost = isEnglish
    ? say`${key} ${span('out', 'lost its leader')}.`
    : koreanSentence`${key}(이)가 ${span('out', '리더를 잃었습니다')}.`;
  // The power loss sentence must report the lost bytes, which leaves no space for the producer.
  if (entry.event.type !== 'ProcessKilled') return [...narrate(servers, language, entry), ...say` `, ...lost];
  const id = brokerIdOf(servers, entry.host) ?? '';
  const killed = isEnglish
    ? say`Broker ${id} was ${span('out', 'killed')} (SIGKILL): `
    : koreanSentence`브로커 ${id}(이)가 ${span('out', '강제 종료')}되어(SIGKILL) `;
  if (producer === null) return [...killed, ...lost];
  return [
    ...killed,
    ...lost,
    ...(isEnglish
      ? say` ${producer} cannot reach it and is retrying.`
      : koreanSentence` ${producer}(은)는 연결이 안 되어 재시도합니다.`),
  ];
}

const MAX_NAMED = 2;

/**
 * Returns a sentence to append to an ISR change, listing other partitions whose ISR the same brokers left or joined.
 */
export function narrateSimilarIsrChanges(language: Language, { event }: EventView, keys: readonly string[]): Sentence {
  if (keys.length === 0 || event.type !== 'IsrChanged') return [];
  const { removed, added } = isrChange(event);
  const isEnglish = language === 'en';
  const names =
    keys.length <= MAX_NAMED
      ? keys.join(', ')
      : isEnglish
        ? `${keys.length} more partitions`
        : `다른 파티션 ${keys.length}개`;
  const who = removed.length + added.length === 1 ? 'It' : 'They';
  if (removed.length > 0 && added.length === 0)
    return isEnglish ? say` ${who} also left the ISR for ${names}.` : say` ${names}의 ISR에서도 빠졌습니다.`;
  if (added.length > 0 && removed.length === 0)
    return isEnglish ? say` ${who} also joined the ISR for ${names}.` : say` ${names}의 ISR에도 들어왔습니다.`;
  if (added.length === 0)
    return isEnglish ? say` The ISR for ${names} is also unchanged.` : say` ${names}의 ISR도 바뀌지 않습니다.`;
  return isEnglish ? say` The ISR for ${names} also changed.` : say` ${names}의 ISR도 바뀌었습니다.`;
}

/** Returns a short sentence about a command's result, without the tool's output. Other events return null. */
export function narrateCommandResult(language: Language, { event }: EventView): Sentence | null {
  const isEnglish = language === 'en';
  if (event.type === 'CommandDone') return isEnglish ? say`The command succeeded.` : say`명령이 성공했습니다.`;
  if (event.type !== 'CommandRefused') return null;
  const error = span('out', event.error);
  return isEnglish ? say`The command was rejected: ${error}.` : say`명령이 거절되었습니다: ${error}.`;
}
