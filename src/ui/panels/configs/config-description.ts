import type { ConfigRow } from '../../../projection/configs/config-rows.ts';
import type { Language } from '../../../projection/narration/sentence.ts';
import { configMeaningsEn } from '../../i18n/config-meanings-en.ts';
import { configMeaningsKo } from '../../i18n/config-meanings-ko.ts';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';

type ConfigStrings = PanelDictionary['configs'];

/** Both languages are bundled here, because only the Configs panel needs them. */
export const DESCRIPTIONS = { en: configMeaningsEn, ko: configMeaningsKo };

/** Returns a config's one-sentence description, or a note that it has no effect. */
export function describeConfig(row: ConfigRow, strings: ConfigStrings, language: Language): string {
  const { owner, name, topicConfig } = row;
  if (!row.obeyed) return row.type === 'UNKNOWN' ? strings.unknown : strings.idle;
  const meanings = DESCRIPTIONS[language];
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
