import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { parseScenarioText } from '../../scenario/format/parse-scenario.ts';
import { LIMITS } from '../kernel/limits.ts';
import { acceptEvent } from '../machine/runner.ts';
import { runUntil } from './world.ts';
import { newWorld } from './new-world.ts';

/** Plays a scenario file to its end and returns its trace events. */
function eventsOf(name: string) {
  const parsed = parseScenarioText(
    readFileSync(new URL(`../../testing/cases/limits/${name}.json`, import.meta.url), 'utf8'),
  );
  if (!parsed.ok) throw new Error(parsed.reason);
  const events: object[] = [];
  playScenario(parsed.value, { onTrace: ({ event }) => events.push(event) });
  return events;
}

test.each([
  ['hang-auto-commit-0', 'PositionsCommitted'],
  ['heartbeat-0', 'RecordsConsumed'],
  ['hang-cleaner-backoff-0', 'RecordsConsumed'],
])('an interval of 0 does not stop virtual time: %s', (name, type) => {
  expect(eventsOf(name)).toContainEqual(expect.objectContaining({ type }));
});

test('an admin call stays within its timeout after the only known broker loses power', () => {
  expect(eventsOf('admin-after-power-cut')).toContainEqual(
    expect.objectContaining({ type: 'CommandDone', text: expect.stringContaining('leader election') }),
  );
});

test('the partition limit also applies to num.partitions', () => {
  expect(eventsOf('million-by-num-partitions')).toContainEqual(
    expect.objectContaining({ type: 'CommandRefused', message: expect.stringContaining("Highwater's limit of 5000") }),
  );
});

test('a replication factor above the number of brokers is left for Kafka to reject', () => {
  expect(eventsOf('own-file-refused-rf60')).toContainEqual(
    expect.objectContaining({ error: 'InvalidReplicationFactorException' }),
  );
});

test('a machine that keeps handling events at one instant halts the run with a message', () => {
  const world = newWorld(defaultCluster);
  const [runner] = world.runners;
  if (runner === undefined) throw new Error('expected a machine');
  for (let sequence = 0; sequence <= LIMITS.eventsAtOneInstant; sequence++)
    acceptEvent(runner, {
      atUs: 5,
      class: 0,
      source: -1,
      sequence,
      input: { type: 'command', command: { type: 'resume' } },
    });
  expect(() => runUntil(world, 10)).toThrow(/Virtual time has stopped: zk1 /);
});

test('the window limit of zstd holds for every frame', () => {
  const frame = (windowExponent: number) => [0x28, 0xb5, 0x2f, 0xfd, 0, (windowExponent - 10) << 3, 0x09, 0, 0, 0x61];
  const decode = (...frames: number[][]) => codecs.decompress('zstd', Uint8Array.from(frames.flat()), 100);
  expect(decode(frame(10), frame(10))).toEqual(Uint8Array.of(0x61, 0x61));
  expect(decode(frame(10), frame(29))).toBeNull();
});
