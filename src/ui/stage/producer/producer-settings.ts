import { COMPARED_CODECS } from '../../../app/codecs/codec-facts.ts';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { drawnSender } from '../../../app/store/shown-producer.ts';
import type { Command } from '../../../engine/world/command.ts';
import { bufferConfigFor } from '../../../projection/load/buffer-size.ts';
import type { SenderConfigs } from '../../../projection/sender-configs-view.ts';
import { ACKS_VALUES } from '../../messages/producer-commands.ts';

/** Something that is changed on the Producer close-up. */
interface Setting {
  readonly valueOf: (configs: SenderConfigs) => string;
  readonly presets: readonly string[];
  /** Whether any number can be typed too. */
  readonly isNumber: boolean;
}

const numbers = (valueOf: (configs: SenderConfigs) => number | null, ...presets: readonly number[]): Setting => ({
  valueOf: (configs) => String(valueOf(configs)),
  presets: presets.map(String),
  isNumber: true,
});

/** `rate` belongs to the application. The others are the producer's configs. */
export const SETTINGS = {
  rate: numbers(({ recordsPerSecond }) => recordsPerSecond, 0, 1, 4, 20, 300),
  'batch.size': numbers(({ batchSizeBytes }) => batchSizeBytes, 0, 256, 512, 2048, 16_384),
  'linger.ms': numbers(({ lingerMs }) => lingerMs, 0, 5, 500, 2000, 5000),
  'compression.type': { valueOf: ({ codec }) => codec, presets: COMPARED_CODECS, isNumber: false },
  'buffer.memory': numbers(({ bufferBytes }) => bufferBytes, 4096, 65_536, 33_554_432),
  'max.in.flight.requests.per.connection': numbers(({ maxInFlight }) => maxInFlight, 1, 2, 5, 10),
  acks: { valueOf: ({ acks }) => (acks === -1 ? 'all' : String(acks)), presets: ACKS_VALUES, isNumber: false },
  'enable.idempotence': {
    valueOf: ({ isIdempotent }) => String(isIdempotent),
    presets: ['true', 'false'],
    isNumber: false,
  },
} as const satisfies Readonly<Record<string, Setting>>;

export type SettingName = keyof typeof SETTINGS;

const IN_FLIGHT = 'max.in.flight.requests.per.connection';
/** Idempotence requires acks=all and at most this many requests in flight. */
const IDEMPOTENT_IN_FLIGHT = 5;

/**
 * Returns the other configs that must change with one. Kafka rejects idempotence without its conditions, and under load
 * a buffer of one or two batches would hide every other limit.
 */
export function impliedConfigs(
  name: SettingName,
  value: string,
  { isIdempotent, acks, maxInFlight, bufferBytes, isUnderLoad }: SenderConfigs,
): Readonly<Record<string, string>> {
  if (name === 'batch.size') return isUnderLoad === true ? bufferConfigFor(Number(value), bufferBytes) : {};
  const forbidsIdempotence =
    name === 'acks' ? value !== 'all' : name === IN_FLIGHT && Number(value) > IDEMPOTENT_IN_FLIGHT;
  if (forbidsIdempotence) return isIdempotent ? { 'enable.idempotence': 'false' } : {};
  if (name !== 'enable.idempotence' || value !== 'true') return {};
  return {
    ...(acks === -1 ? {} : { acks: 'all' }),
    ...(maxInFlight > IDEMPOTENT_IN_FLIGHT ? { [IN_FLIGHT]: String(IDEMPOTENT_IN_FLIGHT) } : {}),
  };
}

/** Returns why a producer would not work with a value. */
export function troubleOf(
  name: SettingName,
  value: string,
  configs: SenderConfigs,
): 'transactional' | 'tooLarge' | null {
  const changed = { [name]: value, ...impliedConfigs(name, value, configs) };
  if (configs.isTransactional && changed['enable.idempotence'] === 'false') return 'transactional';
  const isOfSize = name === 'batch.size' || name === 'buffer.memory';
  return isOfSize &&
    Number(changed['batch.size'] ?? configs.batchSizeBytes) > Number(changed['buffer.memory'] ?? configs.bufferBytes)
    ? 'tooLarge'
    : null;
}

export function changeSetting(client: string, name: SettingName, value: string, configs: SenderConfigs): Command {
  return name === 'rate'
    ? { type: 'alterProducer', client, workload: { recordsPerSecond: Number(value) } }
    : { type: 'alterProducer', client, configs: { [name]: value, ...impliedConfigs(name, value, configs) } };
}

/** Returns a number as people type it, such as `16,384`, in the form that Kafka reads. Only a rate may have a fraction. */
export function parseSetting(name: SettingName, text: string): string | null {
  if (!SETTINGS[name].isNumber) return text;
  const digits = text
    .normalize('NFKC')
    .trim()
    .replaceAll(/(?<=\d)[\s,_](?=\d{3}(?!\d))/g, '');
  return (name === 'rate' ? /^\d{0,9}\.?\d{1,6}$/ : /^\d{1,15}$/).test(digits) ? String(Number(digits)) : null;
}

const SLOW_LINGER_MS = 2000;

/** Returns the command that makes batches small and slow enough to watch. */
export function smallBatchesCommands(state: PlaygroundState): readonly Command[] {
  const client = drawnSender(state)?.host;
  const configs = { 'batch.size': '512', 'linger.ms': String(SLOW_LINGER_MS), 'buffer.memory': '8192' };
  return client === undefined
    ? []
    : [{ type: 'alterProducer', client, configs, workload: { recordsPerSecond: 4, valueBytes: 60 } }];
}

/** Returns whether batches leave too soon to be seen, and the user has not chosen that. */
export function offersSmallBatches(state: PlaygroundState): boolean {
  const { uiState, status, time } = state;
  const { configs, inside } = drawnSender(state) ?? {};
  const isGuided = uiState.lesson !== null || status?.host === 'served';
  const isChosen = time.userCommands.some(({ type, atUs }) => type === 'alterProducer' && atUs <= state.view.nowUs);
  return (
    !isGuided &&
    state.view.load === null &&
    !isChosen &&
    uiState.comparedSample === null &&
    inside?.closing === null &&
    typeof configs?.recordsPerSecond === 'number' &&
    configs.lingerMs < SLOW_LINGER_MS / 2
  );
}
