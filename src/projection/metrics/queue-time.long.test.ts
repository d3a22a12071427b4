import { expect, test } from 'vitest';
import type { Packet } from '../../engine/machine/contract.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { oneBroker, steadyProducer } from '../../scenario/format/building-blocks.ts';
import { valuesOf } from './history.ts';
import { seriesOf } from './jmx.ts';
import { newMetricsRecorder, SAMPLE_US } from './recorder.ts';

const LINGER_MS = 5000;
const RESTART_MS = 30_000;
const END_MS = 50_000;
const SAMPLE_MS = SAMPLE_US / 1000;

interface Restart {
  /** The distinct values of the metric in order, rounded, once the old producer's batches have left its window. */
  readonly queueTimesMs: readonly number[];
  /** The packets that the producer sent in that time. */
  readonly sent: readonly Packet[];
}

/** Restarts a producer with a long `linger.ms`. */
function playRestart(acks: string): Restart {
  const scenario: Scenario = {
    ...firstLook,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [{ name: 'p', config: { ...steadyProducer(2), configs: { acks } } }],
      consumers: [],
    }),
    commands: [
      { atMs: RESTART_MS, command: { type: 'alterProducer', client: 'p', configs: { 'linger.ms': `${LINGER_MS}` } } },
    ],
  };
  const recorder = newMetricsRecorder();
  const all: Packet[] = [];
  const record = (packets: readonly Packet[]): void => {
    all.push(...packets);
    recorder.sent(player.world, packets);
  };
  const player = newPlayer(scenario, { sink: { packets: record } });
  for (let atMs = SAMPLE_MS; atMs <= END_MS; atMs += SAMPLE_MS) {
    playUntil(player, atMs);
    recorder.sample(player.world);
  }
  const fromMs = RESTART_MS + LINGER_MS;
  const range = { from: fromMs / SAMPLE_MS, to: END_MS / SAMPLE_MS };
  const values = valuesOf(recorder.history, seriesOf('p', 'record-queue-time-avg'), range);
  return {
    queueTimesMs: [...new Set(values.filter(Number.isFinite).map(Math.round))],
    sent: all.filter(({ from, sentUs }) => player.world.topology.hosts[from] === 'p' && sentUs > fromMs * 1000),
  };
}

test("a new producer's first queue time includes the connection to the leader, but not the wait for metadata", () => {
  const { queueTimesMs, sent } = playRestart('all');
  // As in Kafka, the Sender connects to a leader only once a batch for it is ready.
  const connectsUs = sent.find(({ kind }) => kind === 'syn')?.sentUs ?? Number.NaN;
  const producesUs = sent.find(({ message }) => message?.kind === 'request' && message.api === 'Produce')?.sentUs ?? 0;
  expect(queueTimesMs[0]).toBe(Math.round(LINGER_MS + (producesUs - connectsUs) / 1000));
});

test.each(['all', '0'])('record-queue-time-avg of a connected producer with acks=%s is linger.ms', (acks) => {
  // With acks=0 the start is a record's timestamp, which is in whole milliseconds.
  expect(playRestart(acks).queueTimesMs.slice(1)).toEqual([expect.closeTo(LINGER_MS, -1)]);
});
