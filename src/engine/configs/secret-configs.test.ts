import { expect, test } from 'vitest';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { configTable } from './config-tables.ts';
import { isSecretConfig, withoutSecrets } from './secret-configs.ts';
import { supportedConfigs } from './supported-configs.ts';

const TABLES = (['broker', 'topic', 'producer', 'consumer'] as const).flatMap((owner) =>
  (['3.9', '4.4'] as const).map((release) => [owner, release] as const),
);

test.each(['', 'listener.name.external.'])(
  'a known config with the prefix %j is secret only if it is a password',
  (prefix) => {
    const definitions = TABLES.flatMap((table) => configTable(...table));
    expect(definitions.filter(({ name, type }) => isSecretConfig(prefix + name) !== (type === 'PASSWORD'))).toEqual([]);
  },
);

test('no config with an effect is secret', () => {
  expect(TABLES.flatMap((table) => supportedConfigs(...table)).filter(isSecretConfig)).toEqual([]);
});

test('data without secrets is returned as it is', () => {
  expect(withoutSecrets(builtInScenarios)).toBe(builtInScenarios);
});

test('the removal of a secret config stays a removal', () => {
  expect(withoutSecrets({ configs: { a: null, b: 'sesame', acks: '1' } })).toEqual({
    configs: { a: null, b: '[hidden]', acks: '1' },
  });
});
