import type { ConfigRow } from '../../../projection/configs/config-rows.ts';
import type { PanelStrings } from '../../i18n/panel-strings-en.ts';

/** Returns a config's one-sentence description, or a note that it has no effect. */
export function describeConfig(row: ConfigRow, { configs: strings, configMeanings: meanings }: PanelStrings): string {
  const { owner, name, topicConfig } = row;
  if (!row.obeyed) return row.type === 'UNKNOWN' ? strings.unknown : strings.idle;
  const own =
    sentence(meanings[owner], name) ??
    (owner === 'producer' || owner === 'consumer' ? sentence(meanings.client, name) : undefined);
  if (own !== undefined) return own;
  const topics = topicConfig === null ? undefined : sentence(meanings.topic, topicConfig);
  return topicConfig === null || topics === undefined ? strings.idle : `${strings.standsIn(topicConfig)} ${topics}`;
}

function sentence(table: Readonly<Record<string, string>>, name: string): string | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
