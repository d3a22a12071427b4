import type { EventView } from '../view.ts';
import { narrate } from './narrate.ts';
import { malhae } from './particles.ts';
import { say, span, type Language, type Sentence } from './sentence.ts';
import { brokerIdOf } from './words.ts';

/** What a broker's end means for a partition that it led. No event says so, as nobody in the cluster knows yet. */
export interface LostLeader {
  readonly key: string;
  /** One that runs, writes to the topic and takes that broker for the leader. */
  readonly producer: string | null;
}

/** The kill or the power cut of a broker, for whoever watches a partition that it led. */
export function narrateLoss(language: Language, told: EventView, { key, producer }: LostLeader): Sentence {
  const isEnglish = language === 'en';
  const lost = isEnglish ? say`${key} has ${span('out', 'lost its leader')}.` : malhae`${key}(이)가 ${span('out', '리더를 잃었습니다')}.`;
  // What a power cut took must be told, and leaves no room for the producer.
  if (told.event.type !== 'ProcessKilled') return [...narrate(language, told), ...say` `, ...lost];
  const id = brokerIdOf(told.host) ?? '';
  const killed = isEnglish ? say`Broker ${id} was ${span('out', 'killed')} (SIGKILL): ` : malhae`브로커 ${id}(이)가 ${span('out', '강제 종료')}되어(SIGKILL) `;
  if (producer === null) return [...killed, ...lost];
  return [...killed, ...lost, ...(isEnglish ? say` ${producer} cannot reach it and keeps trying.` : malhae` ${producer}(은)는 연결이 안 되어 재시도합니다.`)];
}

const MOST_NAMED = 2;

/** To stand behind a sentence that holds for other partitions too. */
export function likewise(language: Language, keys: readonly string[]): Sentence {
  if (keys.length === 0) return [];
  const names = keys.length > MOST_NAMED ? null : keys.join(', ');
  return language === 'en'
    ? say` Likewise for ${names ?? `${keys.length} more partitions`}.`
    : say` ${names ?? `다른 파티션 ${keys.length}개`}도 마찬가지입니다.`;
}
