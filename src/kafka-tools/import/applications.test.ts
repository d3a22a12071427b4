import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { importTexts } from './import.test-support.ts';
import { parseImport } from '../../app/files/parse-import.ts';

const file = (name: string): string =>
  readFileSync(new URL(`../../testing/cases/drill/${name}`, import.meta.url), 'utf8');
const acks = (value: string): string => `spring.kafka.producer.acks=${value}`;

function clientsOf(input: Parameters<typeof importTexts>[0]) {
  const { producers, consumers } = importTexts(input).cluster;
  return [
    ...producers.map(({ config }) => `${config.topic} acks=${config.configs['acks']}`),
    ...consumers.map(({ config }) => `${config.topic} group=${config.group}`),
  ];
}

describe('Spring Boot', () => {
  test('takes the active profile’s file in any order, and no other profile’s', async () => {
    const files = Object.entries({
      'application.yml': file('spring-profiles/application.yml'),
      'application-prod.yml': file('spring-profiles/application-prod.yml'),
      'application-test.properties': acks('0'),
    });
    await fc.assert(
      fc.property(fc.shuffledSubarray(files, { minLength: files.length }), (order) => {
        expect(clientsOf(Object.fromEntries(order))).toEqual(['events acks=1']);
      }),
      { numRuns: 20 },
    );
  });

  test.each<[string, Record<string, string>]>([
    [
      'properties over YAML',
      { 'application.properties': acks('1'), 'application.yml': 'spring.kafka.producer.acks: 0' },
    ],
    [
      'the last active profile',
      {
        'application-b.properties': acks('1'),
        'application-a.properties': acks('0'),
        'application.properties': 'spring.profiles.active=a,b',
      },
    ],
    [
      'a profile of a group',
      {
        'application.properties': `spring.profiles.active=a\nspring.profiles.group.a=b\n${acks('0')}`,
        'application-b.properties': acks('1'),
      },
    ],
    ['a profile’s file that is given alone', { 'application-prod.properties': acks('1') }],
    [
      'its service’s environment',
      {
        'application.properties': acks('0'),
        'compose.yml': 'services:\n  app:\n    environment: [SPRING_KAFKA_PRODUCER_ACKS=1]',
      },
    ],
    [
      'the profile and variables of its service',
      {
        'application.properties': acks('0'),
        'application-x.properties': acks('${A}'),
        'compose.yml': 'services:\n  app:\n    environment: [SPRING_PROFILES_ACTIVE=x, A=1]',
      },
    ],
  ])('prefers %s', (_, files) => {
    expect(clientsOf(files)).toEqual(['events acks=1']);
  });
});

describe('each application keeps its own settings', () => {
  test('in a Compose file', () => {
    expect(clientsOf(file('two-applications.yml'))).toEqual([
      'clicks acks=0',
      'invoices acks=all',
      'clicks group=shop',
      'clicks group=billing',
    ]);
  });

  test('in folders and in plain properties', () => {
    const files = {
      'a/application.properties': acks('0'),
      'b/application.properties': acks('all'),
      'producer.properties': 'acks=1',
    };
    expect(clientsOf(files).toSorted()).toEqual(['events acks=0', 'events acks=1', 'events acks=all']);
  });

  test('even if no producers are to be added', () => {
    const result = parseImport(acks('1'), { withProducers: false });
    expect(result.ok && result.run.scenario.cluster.producers).toMatchObject([{ config: { configs: { acks: '1' } } }]);
  });

  test('on every topic that it may write to', () => {
    expect(clientsOf(file('five-topics.yml')).filter((line) => line.endsWith('acks=1'))).toHaveLength(5);
  });
});

describe('Quarkus', () => {
  test('writes to a channel’s topic with acks=1', () => {
    expect(clientsOf(file('quarkus.properties'))).toEqual(['invoices acks=1']);
  });

  test('applies the production profile and the common settings to each Kafka channel', () => {
    const text = [
      'quarkus.application.name=shop',
      '%prod.kafka.acks=all',
      '%dev.kafka.acks=0',
      'mp.messaging.outgoing.orders-out.topic=orders',
      'mp.messaging.outgoing."a.b".acks=0',
      'mp.messaging.outgoing.mail.connector=smallrye-amqp',
      'mp.messaging.incoming.orders.connector=smallrye-kafka',
    ].join('\n');
    expect(clientsOf({ 'application.properties': text })).toEqual([
      'orders acks=all',
      'a.b acks=0',
      'orders group=shop',
    ]);
  });
});

describe('Spring Cloud Stream', () => {
  test('creates a binding’s topic with the binder’s factor, and writes with acks=1', () => {
    expect(importTexts(file('cloud-stream.yml')).cluster.topics).toMatchObject([
      { topic: 'invoices', replicationFactor: 1 },
    ]);
    expect(clientsOf(file('cloud-stream.yml'))).toEqual(['invoices acks=1']);
  });

  test('gives each binding its own settings', () => {
    const text = [
      'kafka.binder.requiredAcks=all',
      'bindings.orderProducer-out-0.destination=orders',
      'bindings.clicks-out-0.destination=clicks',
      'kafka.bindings.clicks-out-0.producer.configuration.acks=0',
      'bindings.orderConsumer-in-0.destination=orders',
      'bindings.orderConsumer-in-0.group=billing',
    ].map((line) => `spring.cloud.stream.${line}`);
    expect(clientsOf(text.join('\n'))).toEqual(['orders acks=all', 'clicks acks=0', 'orders group=billing']);
  });
});
