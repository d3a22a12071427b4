import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { minimalServerConfigs } from './config-tables.ts';
import { describeGroupConfigs, validateGroupConfigs } from './group-configs.ts';

const SOURCES = { staticConfigs: minimalServerConfigs('4.4'), dynamicDefaultConfigs: {}, dynamicBrokerConfigs: {} };

test("a group's configs are described as in the recording of Kafka 4.4", () => {
  const lines = describeGroupConfigs({ 'share.record.lock.duration.ms': '15000' }, SOURCES).map(
    ({ name, value, synonyms }) =>
      `  ${name}=${value} sensitive=false synonyms={${synonyms.map((one) => `${one.source}:${one.name}=${one.value}`).join(', ')}}\n`,
  );
  expect(readFileSync(new URL('../../testing/goldens-kraft/cli/share-groups.txt', import.meta.url), 'utf8')).toContain(
    `are:\n${lines.join('')}\n`,
  );
});

test.each([
  ['consumer.session.timeout.ms', '100', 'in the range 45000 to 60000'],
  ['consumer.heartbeat.interval.ms', '20000', 'in the range 5000 to 15000'],
  ['consumer.session.timeout.ms', 'long', 'Not a number'],
  ['session.timeout.ms', '50000', 'Unknown group config name'],
])('%s=%s is rejected', (name, value, message) => {
  expect(validateGroupConfigs({ [name]: value }, SOURCES)).toContain(message);
});
