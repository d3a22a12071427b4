import type { Command } from '../engine/world/command.ts';
import type { ClusterMode, TimedCommand } from '../engine/world/scenario.ts';
import type { Cue, Cued } from '../scenario/format/cue.ts';
import { sceneLink } from './scenes.ts';

interface Frame {
  readonly at: Cue;
  readonly commands: readonly Cued<TimedCommand>[];
}

const client = 'producer-1';
const SMALL_AND_SLOW = { 'batch.size': '512', 'linger.ms': '2000', 'buffer.memory': '8192' };

function at(seconds: number, command: Command): Cued<TimedCommand> {
  return { atMs: seconds * 1000, command };
}

/** Sends four records per second to a topic of which broker 1 leads two partitions, and broker 2 one. */
function toParcels(configs: Record<string, string> = {}, workload: object = {}): readonly Cued<TimedCommand>[] {
  return [
    at(23, { type: 'createTopic', topic: 'parcels', assignment: { 0: [1, 2, 3], 1: [1, 3, 2], 2: [2, 3, 1] } }),
    at(30, {
      type: 'alterProducer',
      client,
      configs: { ...SMALL_AND_SLOW, ...configs },
      workload: { topic: 'parcels', recordsPerSecond: 4, valueBytes: 60, ...workload },
    }),
  ];
}

const send = at(52, { type: 'produce', client, topic: 'parcels', partition: null, key: 'seoul', value: 'hello' });
const lose = at(52, { type: 'injectFault', api: 'Produce', action: 'dropResponse', clientId: client });
const pause = at(52, { type: 'pauseProcess', machine: 'b1' });
const later = (seconds: number): Cue => ({ notBeforeMs: seconds * 1000 });
const after = (event: string, afterMs: number): Cue => ({ event, afterMs });

const FRAMES = {
  defaults: { at: later(33.2), commands: [] },
  waiting: { at: later(52.2), commands: [...toParcels(), send] },
  inFlight: { at: later(53.6), commands: [...toParcels(), send] },
  noLinger: { at: later(52.1), commands: toParcels({ 'linger.ms': '0' }) },
  compressed: { at: later(53), commands: toParcels({ 'compression.type': 'gzip' }) },
  sticky: { at: later(53), commands: toParcels({}, { keyCount: 0 }) },
  lost: { at: after('FaultTriggered', 500), commands: [...toParcels(), lose] },
  retry: { at: after('ProduceRetried', 1700), commands: [...toParcels(), lose] },
  duplicate: { at: after('ProduceRetried', 2600), commands: [...toParcels(), lose] },
  storedAgain: { at: after('ProduceRetried', 3000), commands: [...toParcels({ 'enable.idempotence': 'false' }), lose] },
  fullBuffer: { at: later(57), commands: [...toParcels({ 'buffer.memory': '4096' }, { recordsPerSecond: 10 }), pause] },
  restart: {
    at: later(55),
    commands: [...toParcels(), at(52, { type: 'alterProducer', client, configs: { 'linger.ms': '500' } })],
  },
  busy: {
    at: later(46),
    commands: [
      at(23, { type: 'createPartitions', topic: 'orders', totalCount: 12 }),
      at(40, { type: 'alterProducer', client, workload: { recordsPerSecond: 300, keys: [], keyCount: 100 } }),
    ],
  },
} satisfies Record<string, Frame>;

export type ProducerFrameName = keyof typeof FRAMES;

/** Returns a link, without the leading `#/1/`, to the inside of the default cluster's producer at a telling moment. */
export function producerFrameLink(name: ProducerFrameName, mode: ClusterMode = 'kraft', stage = 'producer'): string {
  const { at: cue, commands }: Frame = FRAMES[name];
  return sceneLink(`default-cluster?mode=${mode}&stage=${stage}`, cue, commands);
}
