import { emptyMap, mapDelete, mapGet, mapSet, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { ConfigTexts } from '../../log/log-config.ts';

/** Each topic's overrides as last read from `/config/topics/T`. A topic without that znode has none. */
export type TopicConfigs = PersistentMap<ConfigTexts>;

const NO_OVERRIDES: ConfigTexts = {};

export function noTopicConfigs(): TopicConfigs {
  return emptyMap();
}

export function topicOverrides(configs: TopicConfigs, topic: string): ConfigTexts {
  return mapGet(configs, topic) ?? NO_OVERRIDES;
}

export function withTopicConfig(configs: TopicConfigs, topic: string, overrides: ConfigTexts): TopicConfigs {
  return Object.keys(overrides).length === 0 ? mapDelete(configs, topic) : mapSet(configs, topic, overrides);
}
