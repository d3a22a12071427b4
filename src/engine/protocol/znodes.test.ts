import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  decodeConfigs,
  decodeLeaderAndIsr,
  decodeLogDirEvent,
  decodePartitions,
  decodeReassignment,
  decodeTopic,
  encodeController,
  encodeProducerIdBlock,
  encodeReassignment,
  FEATURE_DATA,
} from './znodes.ts';

/** The output of Kafka's own encoders, by name. */
const RECORDED = new Map(
  readFileSync(new URL('../../testing/goldens/znodes/texts.txt', import.meta.url), 'utf8')
    .split('\n')
    .map((line): [string, string] => [line.split('\t')[0] ?? '', line.split('\t')[1] ?? '']),
);
const recorded = (name: string): string => RECORDED.get(name) ?? `no ${name}`;

test('encodes the controller’s znodes exactly as Kafka does', () => {
  expect(encodeController(1, 1_700_000_000_000)).toBe(recorded('controller'));
  expect(encodeProducerIdBlock({ brokerId: 2, firstId: 1000, lastId: 1999 })).toBe(recorded('producer ids'));
  expect(encodeReassignment([{ topic: 'orders', partition: 3, replicas: [4, 5] }])).toBe(recorded('reassignment'));
  expect(readFileSync(new URL('../../testing/goldens/znodes/trees.txt', import.meta.url), 'utf8')).toContain(
    `/feature\t${FEATURE_DATA}\t`,
  );
});

test('decodes znodes written by Kafka', () => {
  expect(decodeReassignment(recorded('reassignment'))).toEqual([{ topic: 'orders', partition: 3, replicas: [4, 5] }]);
  expect(decodePartitions(recorded('isr change'))).toEqual([{ topic: 'orders', partition: 3 }]);
  expect(decodePartitions(recorded('preferred election'))).toEqual([{ topic: 'orders', partition: 3 }]);
  expect(decodeLogDirEvent(recorded('log dir event'))).toBe(2);
});

test('decodes invalid data as no topic, no state and no configs', () => {
  for (const data of ['', '{', '[1]', 'null', '{"version":1}']) {
    expect(decodeTopic(data)).toBeNull();
    expect(decodeLeaderAndIsr(data)).toBeNull();
    expect(decodeConfigs(data)).toEqual({});
  }
  expect(decodeConfigs('{"version":1,"config":{"retention.ms":"5","cleanup.policy":"compact"}}')).toEqual({
    'cleanup.policy': 'compact',
    'retention.ms': '5',
  });
});
