import { expect, test } from 'vitest';
import { builtInScenarios } from './built-in/built-in-scenarios.ts';
import { commandWarnings, scenarioWarnings } from './config-warnings.ts';

test.each([
  ['min.insync.replica', 'Did you mean min.insync.replicas?'],
  ['NUM_PARTITOINS', 'Did you mean num.partitions?'],
  ['KAFKA_NUM_PARTITIONS', 'Did you mean num.partitions?'],
  ['retention.ms', 'Did you mean log.retention.ms?'],
  ['authorizer.class.name', 'has no effect in Highwater.'],
  ['group.consumer.assignors', 'has no effect in Highwater.'],
  ['zookeeper.session.timeout.ms', 'is not a broker config of Kafka 4.4'],
])('the broker config %s gets the warning "%s"', (name, text) => {
  const set = { [name]: '1', 'log.retention.hours': '1' };
  expect(commandWarnings({ type: 'alterConfig', broker: 1, set }, '4.4').map(({ en }) => en)).toEqual([
    expect.stringContaining(text),
  ]);
});

test.each([
  [{ topic: 'a' }, 'retension.ms', 'is rejected. Did you mean retention.ms?'],
  [{ topic: 'a' }, 'log.segment.bytes', 'Did you mean segment.bytes?'],
  [{ group: 'a' }, 'session.timeout.ms', 'Did you mean consumer.session.timeout.ms?'],
  [{ group: 'a' }, 'consumer.assignment.interval.ms', 'has no effect in Highwater.'],
])('for %j, the config %s gets the warning "%s"', (entity, name, text) => {
  expect(commandWarnings({ type: 'alterConfig', ...entity, set: { [name]: '1' } }, '4.4')[0]?.en).toContain(text);
});

test('the built-in scenarios set only configs that have an effect', () => {
  expect(builtInScenarios.flatMap((scenario) => scenarioWarnings(scenario))).toEqual([]);
});

test("a consumer's group.id gets no warning, because it names the group", () => {
  const config = { topic: 'orders', configs: { 'group.id': 'billing' } };
  expect(commandWarnings({ type: 'addConsumer', name: 'consumer-2', config }, '4.4')).toEqual([]);
});
