import { describe, expect, test } from 'vitest';
import type { ConfigOwner } from '../../../engine/configs/config-tables.ts';
import { supportedConfigs, topicConfigOf } from '../../../engine/configs/supported-configs.ts';
import type { ConfigRow } from '../../../projection/configs/config-rows.ts';
import { panelStringsEn as en, panelStringsEn } from '../../i18n/panel-strings-en.ts';
import { panelStringsKo as ko, panelStringsKo } from '../../i18n/panel-strings-ko.ts';
import { describeConfig } from './config-description.ts';

const DICTIONARIES = { en: panelStringsEn, ko: panelStringsKo };

const OWNERS: readonly ConfigOwner[] = ['topic', 'broker', 'producer', 'consumer'];

function row(owner: ConfigOwner, name: string, obeyed = true, type = 'INT'): ConfigRow {
  const topicConfig = owner === 'broker' ? topicConfigOf(name) : null;
  return {
    name,
    owner,
    value: null,
    kafkaDefault: null,
    source: 'kafka',
    from: null,
    valid: null,
    type,
    changeable: true,
    obeyed,
    topicConfig,
  };
}

const supportedInAnyRelease = (owner: (typeof OWNERS)[number]) => [
  ...supportedConfigs(owner),
  ...supportedConfigs(owner, '4.4'),
];

describe.each(['en', 'ko'] as const)('config descriptions in %s', (language) => {
  const strings = { en, ko }[language].configs;

  test.each(OWNERS)('describes every supported %s config', (owner) => {
    const meanings = supportedInAnyRelease(owner).map(
      (name) => [name, describeConfig(row(owner, name), DICTIONARIES[language])] as const,
    );
    expect(meanings.filter(([, meaning]) => meaning === strings.idle || !meaning.endsWith('.'))).toEqual([]);
  });

  test('describes no unsupported config', () => {
    for (const owner of OWNERS) {
      const obeyed = supportedInAnyRelease(owner);
      expect(
        Object.keys(DICTIONARIES[language].configMeanings[owner]).filter((name) => !obeyed.includes(name)),
      ).toEqual([]);
    }
    const clients = new Set([...supportedInAnyRelease('producer'), ...supportedInAnyRelease('consumer')]);
    expect(Object.keys(DICTIONARIES[language].configMeanings.client).filter((name) => !clients.has(name))).toEqual([]);
  });

  test('mentions when a limit is approximate', () => {
    const firstBatch = { en: 'first batch', ko: '첫 배치' };
    const caveats = [
      ['topic', 'segment.ms', { en: 'next append', ko: '다음에 쓸 때' }],
      ['topic', 'retention.bytes', { en: 'at least', ko: '적어도' }],
      ['topic', 'max.compaction.lag.ms', { en: 'may run later', ko: '더 늦게' }],
      ['broker', 'replica.fetch.max.bytes', firstBatch],
      ['consumer', 'fetch.max.bytes', firstBatch],
      ['consumer', 'max.partition.fetch.bytes', firstBatch],
    ] as const;
    for (const [owner, name, caveat] of caveats)
      expect(describeConfig(row(owner, name), DICTIONARIES[language])).toContain(caveat[language]);
  });

  test('marks unsupported and unknown configs, and names the topic config for a broker default', () => {
    expect(describeConfig(row('broker', 'num.network.threads', false), DICTIONARIES[language])).toBe(strings.idle);
    expect(describeConfig(row('broker', 'no.such', false, 'UNKNOWN'), DICTIONARIES[language])).toBe(strings.unknown);
    expect(describeConfig(row('broker', 'log.retention.hours'), DICTIONARIES[language])).toContain('retention.ms');
  });
});
