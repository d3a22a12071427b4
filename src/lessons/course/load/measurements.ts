import type { LocalizedText } from '../../../engine/kernel/language.ts';
import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { smallMachines } from '../../../scenario/format/small-machines.ts';
import type { Lesson, Move } from '../../format/lesson.ts';

export const PRODUCER = 'producer-1';
export const ONE_PARTITION = [[1, 2, 3]] as const;
export const THREE_PARTITIONS = [...ONE_PARTITION, [2, 3, 1], [3, 1, 2]] as const;

export function smallCluster(parts: Parameters<typeof smallMachines>[0]): ClusterSpec {
  return { ...smallMachines(parts), mode: 'kraft' };
}

/** What every lesson of the chapter shows. */
export const UNDER_LOAD = {
  format: 1,
  look: { stage: 'cluster' },
  reveals: ['producers', 'consumers'],
} as const satisfies Partial<Lesson>;

/** The first sentence of each lesson's simplifications. */
export const SMALL_ON_PURPOSE: LocalizedText = {
  en: 'These machines are thousands of times slower than real ones, so learn the ratios and not the figures.',
  ko: '이 서버들은 실제보다 수천 배 느리므로, 수치가 아니라 비율을 익히세요.',
};

/** A batch leaves about once a second, so a rate is the mean of this many figures. */
const MEAN_OF = 5;

export const OFFERED = `offered(${MEAN_OF})`;
export const THROUGHPUT = `throughput(${MEAN_OF})`;
export const CARD_KB = 'hardware("networkBytesPerSecond") / 1000';
export const NETWORK = '["networkIn", "networkOut"]';

/** Returns an expression that holds once the producer offers at least this rate, and nearly all of it is acknowledged. */
export function keepsUpWith(recordsPerSecond: number): string {
  return `${OFFERED} >= ${recordsPerSecond} && ${THROUGHPUT} >= 0.95 * ${OFFERED}`;
}

/** Like `keepsUpWith`, but no client has a bottleneck either. */
export function carries(recordsPerSecond: number): string {
  return `${keepsUpWith(recordsPerSecond)} && bottleneck() == "none"`;
}

/** Converts a card's percentage to the kB/s that its gauge shows. */
export function inKb(percent: string): string {
  return `round(${percent} * ${CARD_KB} / 100)`;
}

export function wasBottleneck(limit: string): string {
  return `has(bottlenecks(), "${limit}")`;
}

export function hasConfig(name: string, value: string): string {
  return `hasSetting("${PRODUCER}", "${name}", "${value}")`;
}

export function setLoad(recordsPerSecond: number): Move {
  return {
    button: { en: `Set the load to ${recordsPerSecond}`, ko: `부하를 ${recordsPerSecond}까지 올리기` },
    command: { type: 'alterProducer', client: PRODUCER, workload: { recordsPerSecond } },
  };
}

export function setConfig(name: string, value: string, when: string = 'true'): Move {
  return {
    button: { en: `Set ${name}=${value}`, ko: `${name}=${value} 설정` },
    when,
    afterMs: 1000,
    command: { type: 'alterProducer', client: PRODUCER, configs: { [name]: value } },
  };
}
