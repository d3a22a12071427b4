import { readdirSync, readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { brokerConflict, validateDynamicConfigs } from './broker-conflicts.ts';
import { effectiveBrokerConfigs } from './broker-sources.ts';
import { CONFIG_TABLES, findConfig, type ConfigOwner } from './config-tables.ts';
import { configValue, numberConfig } from './effective-configs.ts';
import { validateConfigValue } from './validate-config-value.ts';
import { isSupportedConfig, supportedConfigs, topicConfigOf } from './supported-configs.ts';

const validated = (owner: ConfigOwner, name: string, text: string): string | null => {
  const def = findConfig(owner, name);
  return def === undefined ? 'unknown' : validateConfigValue(def, text);
};

describe('config validation', () => {
  test.each<[ConfigOwner, string, string, string | null]>([
    ['broker', 'log.message.format.version', '2.8.1', null],
    [
      'broker',
      'log.message.format.version',
      '9',
      'Invalid value 9 for configuration log.message.format.version: Version 9 is not a valid version',
    ],
    [
      'broker',
      'offsets.topic.replication.factor',
      '40000',
      'Invalid value 40000 for configuration offsets.topic.replication.factor: Not a number of type SHORT',
    ],
    ['consumer', 'group.protocol', 'classic', null],
    [
      'consumer',
      'group.protocol',
      'old',
      'Invalid value old for configuration group.protocol: String must be one of (case insensitive): CONSUMER, CLASSIC',
    ],
    [
      'consumer',
      'sasl.login.refresh.window.factor',
      '1.5',
      'Invalid value 1.5 for configuration sasl.login.refresh.window.factor: Value must be no more than 1.0',
    ],
    ['topic', 'leader.replication.throttled.replicas', '0:1,1:2', null],
    ['topic', 'min.cleanable.dirty.ratio', ' 0.25 ', null],
  ])('%s %s=%s', (owner, name, text, message) => {
    expect(validated(owner, name, text)).toBe(message);
  });

  test('accepts every default, individually and together', () => {
    const owners: readonly ConfigOwner[] = ['broker', 'topic', 'producer', 'consumer'];
    for (const owner of owners)
      for (const def of CONFIG_TABLES[owner])
        if (def.defaultText !== null) expect(validateConfigValue(def, def.defaultText)).toBeNull();
    expect(brokerConflict({})).toBeNull();
    expect(CONFIG_TABLES.broker.length).toBeGreaterThan(300);
  });

  test('rejects conflicting values', () => {
    expect(brokerConflict({ 'log.cleaner.threads': '0' })?.reason).toBe('/ by zero');
    expect(brokerConflict({ 'log.retention.hours': '0' })).toEqual({
      name: 'log.retention.ms',
      reason: 'requirement failed: log.retention.ms must be unlimited (-1) or, greater than or equal to 1',
    });
    const change = (props: Readonly<Record<string, string>>): string | null =>
      validateDynamicConfigs(props, { perBroker: true, before: {}, after: props });
    expect(change({ 'num.replica.fetchers': '2' })).toBeNull();
    expect(change({ 'num.replica.fetchers': '3' })).toContain('should not be greater than double the current value 1');
  });
});

describe('effective configs', () => {
  test('let a higher layer replace a config and its synonyms', () => {
    const sources = {
      staticConfigs: { 'log.retention.ms': '1', 'log.roll.hours': '2', 'log.segment.bytes': '99' },
      dynamicDefaultConfigs: { 'log.segment.bytes': '88', 'log.roll.ms': '5' },
      dynamicBrokerConfigs: { 'log.segment.bytes': '77' },
    };
    expect(effectiveBrokerConfigs(sources)).toEqual({
      'log.retention.ms': '1',
      'log.roll.ms': '5',
      'log.segment.bytes': '77',
    });
  });

  test("fall back to Kafka's defaults", () => {
    expect(numberConfig('broker', 'replica.lag.time.max.ms', {})).toBe(30_000);
    expect(configValue('broker', 'log.dirs', {})).toBeNull();
    expect(configValue('producer', 'acks', {})).toBe('all');
  });
});

/** Returns the engine sources that may read configs, excluding tests and the config tables. */
function sourcesBelow(folder: string): readonly { readonly path: string; readonly text: string }[] {
  return readdirSync(folder)
    .toSorted()
    .flatMap((name) => {
      const path = `${folder}/${name}`;
      if (statSync(path).isDirectory())
        return /generate|\/configs$|\/world$/.test(path) && !path.endsWith('broker/configs') ? [] : sourcesBelow(path);
      return path.endsWith('.ts') && !/test/.test(name) ? [{ path, text: readFileSync(path, 'utf8') }] : [];
    });
}

describe('the list of supported configs', () => {
  const engine = sourcesBelow(fileURLToPath(new URL('..', import.meta.url)).replace(/\/$/, ''));
  const readersOf: Readonly<Record<ConfigOwner, RegExp>> = {
    broker: /\/(broker|controller|process|log)\//,
    topic: /\/log\//,
    producer: /\/client\/(producer|shared)\//,
    consumer: /\/client\/(consumer|shared)\//,
  };
  const isRead = (owner: ConfigOwner, name: string): boolean =>
    engine.some(
      ({ path, text }) => readersOf[owner].test(path) && (text.includes(`'${name}'`) || text.includes(`${name}:`)),
    );
  /** These configs are read only to be rejected or ignored, or are read through a computed name. */
  const NOT_OBEYED = ['remote.storage.enable', 'remote.log.copy.disable', 'remote.log.delete.on.disable'];
  const BY_OTHER_NAME = ['compression.gzip.level', 'compression.lz4.level', 'compression.zstd.level'];

  test.each<ConfigOwner>(['broker', 'topic', 'producer', 'consumer'])(
    'matches the %s configs that the engine reads',
    (owner) => {
      expect(engine.length).toBeGreaterThan(100);
      expect(supportedConfigs(owner).length).toBeGreaterThan(10);
      const missing = CONFIG_TABLES[owner].filter(
        ({ name }) =>
          isRead(owner, name) &&
          !isSupportedConfig(owner, name) &&
          !isSupportedConfig(owner, name, '4.4') &&
          !NOT_OBEYED.includes(name),
      );
      expect(missing.map((def) => def.name)).toEqual([]);
      const unread = supportedConfigs(owner).filter(
        (name) =>
          !isRead(owner, name) && !BY_OTHER_NAME.includes(name) && (owner !== 'broker' || topicConfigOf(name) === null),
      );
      expect(unread).toEqual([]);
    },
  );
});
