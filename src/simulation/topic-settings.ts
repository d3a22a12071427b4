import type { AssumedSetting } from '../engine/world/scenario.ts';
import { minIsrOf } from '../projection/min-isr.ts';
import { MAX_NAMED_ITEMS } from '../projection/narration/format.ts';
import type { View } from '../projection/view.ts';
import type { ConfigChange } from './fixes-apply.ts';
import { catalog, type Language } from '../engine/kernel/language.ts';
import { topicSettingsEn } from './topic-settings-en.ts';
import { topicSettingsKo } from './topic-settings-ko.ts';

/** The settings on which a verdict about a topic depends. */
export interface TopicSettings {
  readonly topic: string;
  readonly replicationFactor: number;
  readonly minIsr: number;
  /** The distinct values among the topic's producers. */
  readonly acks: readonly string[];
  /** The settings that Highwater chose, because the user stated none. */
  readonly assumed: readonly AssumedSetting[];
}

/** Returns the settings of all topics but the internal ones. A topic without a writer gets Kafka's default, acks=all. */
export function topicSettingsOf(
  view: View,
  assumed: readonly AssumedSetting[] = [],
  writers: readonly { readonly topic: string; readonly acks: number }[] = view.producers,
): readonly TopicSettings[] {
  return view.topics.flatMap(({ topic, internal, configs }) => {
    const partitions = view.partitions.filter((one) => one.topic === topic);
    if (internal || partitions[0] === undefined) return [];
    const acks = writers.flatMap((one) => (one.topic === topic ? [one.acks === -1 ? 'all' : String(one.acks)] : []));
    return {
      topic,
      replicationFactor: Math.min(...partitions.map(({ replicas }) => replicas.length)),
      minIsr: minIsrOf(view, partitions[0]),
      acks: acks.length === 0 ? ['all'] : [...new Set(acks)].sort(),
      assumed: (['acks', 'replication.factor', 'min.insync.replicas'] as const).filter((name) =>
        name === 'acks'
          ? acks.length === 0 || (assumed.includes(name) && acks.includes('all'))
          : assumed.includes(name) && !(name in configs),
      ),
    };
  });
}

/** Returns a topic's settings after the accepted fixes. */
export function withChanges(settings: TopicSettings, changes: readonly ConfigChange[]): TopicSettings {
  const changed = (name: AssumedSetting): string | undefined =>
    changes.findLast(
      (change) =>
        change.name === name &&
        change.scope !== 'group' &&
        (change.scope !== 'topic' || change.topic === settings.topic),
    )?.to;
  const acks = changed('acks');
  return {
    topic: settings.topic,
    replicationFactor: Number(changed('replication.factor') ?? settings.replicationFactor),
    minIsr: Number(changed('min.insync.replicas') ?? settings.minIsr),
    acks: acks === undefined ? settings.acks : [acks],
    assumed: settings.assumed.filter((name) => changed(name) === undefined),
  };
}

const WORDS = catalog({ en: topicSettingsEn, ko: topicSettingsKo });

/** Returns one line for each combination of settings. */
export function describeSettings(settings: readonly TopicSettings[], language: Language): readonly string[] {
  const words = WORDS[language];
  const topicsByText = new Map<string, readonly string[]>();
  for (const { topic, replicationFactor, minIsr, acks, assumed } of settings) {
    const mark = (name: AssumedSetting): string => (assumed.includes(name) ? words.assumed : '');
    const text = [
      `${words.factor} ${replicationFactor}${mark('replication.factor')}`,
      `${words.minIsr} ${minIsr}${mark('min.insync.replicas')}`,
      ...acks.map((value) => `acks=${value}${value === 'all' ? mark('acks') : ''}`),
    ].join(', ');
    topicsByText.set(text, [...(topicsByText.get(text) ?? []), topic]);
  }
  return Array.from(
    topicsByText,
    ([text, topics]) => `${topics.length === 1 ? words.topic : words.topics} ${shortList(topics, language)}: ${text}`,
  );
}

/** Lists the first few names, and counts the others. */
export function shortList(names: readonly string[], language: Language): string {
  const more = names.length - MAX_NAMED_ITEMS;
  return names.slice(0, MAX_NAMED_ITEMS).join(', ') + (more > 0 ? WORDS[language].more(more) : '');
}
