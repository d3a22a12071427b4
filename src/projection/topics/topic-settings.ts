import type { Command } from '../../engine/world/command.ts';
import { describeTopicConfigs } from '../../engine/configs/describe-configs.ts';
import type { ConfigsView } from '../view.ts';
import { clusterSources } from '../configs/config-rows.ts';

/** The topic configs that have their own form field, in display order. Others are entered as free text. */
export const SHOWN_CONFIGS = [
  'segment.bytes',
  'retention.ms',
  'retention.bytes',
  'cleanup.policy',
  'min.cleanable.dirty.ratio',
  'delete.retention.ms',
  'min.insync.replicas',
  'compression.type',
] as const;
export type ShownConfig = (typeof SHOWN_CONFIGS)[number];

/** The allowed values of enum configs. */
export const CHOICES: Readonly<Partial<Record<ShownConfig, readonly string[]>>> = {
  'cleanup.policy': ['delete', 'compact', 'compact,delete'],
  'compression.type': ['producer', 'uncompressed', 'gzip', 'snappy', 'lz4', 'zstd'],
};

/** The form's values as typed. Kafka validates them, not the form. An empty string means no override. */
export type TopicSettings = Readonly<Record<string, string>>;

/** Returns the value that applies without an override: the corresponding broker config, or else Kafka's default. */
export function valueWithoutOverride(name: ShownConfig, configs: ConfigsView): string {
  return describeTopicConfigs({}, clusterSources(configs)).find((config) => config.name === name)?.value ?? '';
}

/** Formats the overrides that have no form field as `name=value` lines. */
export function otherLines(overrides: TopicSettings): string {
  return Object.entries(overrides)
    .filter(([name]) => !SHOWN_CONFIGS.some((shown) => shown === name))
    .map(([name, value]) => `${name}=${value}`)
    .join('\n');
}

/** Parses `name=value` lines. A line without `=` gets an empty value, so that Kafka's error names it. */
export function parseLines(lines: string): TopicSettings {
  const settings: Record<string, string> = {};
  for (const line of lines.split('\n')) {
    const [name = '', ...value] = line.trim().split('=');
    if (name !== '') settings[name.trim()] = value.join('=').trim();
  }
  return settings;
}

/** Returns the command that changes `before` into `after`, or null if they are equal. */
export function alterCommand(topic: string, before: TopicSettings, after: TopicSettings): Command | null {
  const set: Record<string, string> = {};
  for (const [name, value] of Object.entries(after)) if (value !== '' && before[name] !== value) set[name] = value;
  for (const [name, value] of Object.entries(parsedWithoutValue(after)))
    if (before[name] === undefined) set[name] = value;
  const remove = Object.keys(before).filter((name) => (after[name] ?? '') === '');
  if (Object.keys(set).length === 0 && remove.length === 0) return null;
  return {
    type: 'alterConfig',
    topic,
    ...(Object.keys(set).length === 0 ? {} : { set }),
    ...(remove.length === 0 ? {} : { remove }),
  };
}

/** Returns the free-text names that have no value. Unlike empty form fields, they are sent as they are. */
function parsedWithoutValue(settings: TopicSettings): TopicSettings {
  return Object.fromEntries(
    Object.entries(settings).filter(([name, value]) => value === '' && !SHOWN_CONFIGS.some((shown) => shown === name)),
  );
}
