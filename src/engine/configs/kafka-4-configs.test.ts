import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { configTable, minimalServerConfigs, type ConfigOwner } from './config-tables.ts';
import { describeTopicConfigs } from './describe-configs.ts';

const RECORDED = JSON.parse(
  readFileSync(new URL('../../testing/goldens-kraft/config-defaults.json', import.meta.url), 'utf8'),
) as Readonly<Record<ConfigOwner, Readonly<Record<string, string | null>>>>;

describe('the configs of Kafka 4.4', () => {
  test.each<ConfigOwner>(['broker', 'topic', 'producer', 'consumer'])('have the recorded %s defaults', (owner) => {
    const ours = configTable(owner, '4.4').filter((def) => def.internal !== true && def.update !== 'dynamic-only');
    const recorded = Object.entries(RECORDED[owner]).map(([name, text]) => [name, text === '(required)' ? null : text]);
    expect(Object.fromEntries(ours.map((def) => [def.name, def.defaultText]))).toEqual(Object.fromEntries(recorded));
  });

  test('are the ones that a KRaft server describes', () => {
    const sources = { staticConfigs: minimalServerConfigs('4.4'), dynamicDefaultConfigs: {}, dynamicBrokerConfigs: {} };
    expect(Object.fromEntries(describeTopicConfigs({}, sources).map(({ name, value }) => [name, value]))).toEqual(
      RECORDED.topic,
    );
  });
});
