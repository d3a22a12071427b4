import type { Command } from '../../engine/world/command.ts';

/**
 * How a field of a command is written in words. With `?` it may be left out; `null` fields are null when left out. A `place` is an offset, `earliest` or
 * `latest`.
 */
export type FieldKind =
  | 'text'
  | 'number'
  | 'place'
  | 'offsets'
  | 'number?'
  | 'flag?'
  | 'text?'
  | 'text or null'
  | 'number or null'
  | 'broker?'
  | 'configs?'
  | 'names?';
export type Fields = Readonly<Record<string, FieldKind>>;

export const ON_MACHINE: Fields = { machine: 'text' };
const CONFIGURED: Fields = { topic: 'text?', broker: 'broker?' };
const LINK: Fields = { from: 'text', to: 'text', oneWay: 'flag?' };

/** Commands that fit in a readable link; others (tables of configs, lists) go compressed. */
const READABLE: { readonly [Type in Command['type']]?: Fields } = {
  stopProcess: ON_MACHINE,
  killProcess: ON_MACHINE,
  pauseProcess: ON_MACHINE,
  resumeProcess: ON_MACHINE,
  powerOff: { machine: 'text', tornPages: 'flag?' },
  start: ON_MACHINE,
  fillDisk: { machine: 'text', freeBytes: 'number?' },
  freeDisk: ON_MACHINE,
  failDisk: { machine: 'text', dir: 'text?' },
  healDisk: { machine: 'text', dir: 'text?' },
  corruptPage: { machine: 'text', path: 'text', page: 'number', byte: 'number?' },
  slowDisk: { machine: 'text', factor: 'number' },
  cutLink: LINK,
  healLink: LINK,
  slowLink: {
    from: 'text',
    to: 'text',
    latencyMs: 'number',
    jitterMs: 'number?',
    lossPercent: 'number?',
    bytesPerSecond: 'number?',
  },
  addBroker: { brokerId: 'number', rack: 'text?' },
  createTopic: { topic: 'text', partitionCount: 'number?', replicationFactor: 'number?', configs: 'configs?' },
  createPartitions: { topic: 'text', totalCount: 'number' },
  alterConfig: {
    ...CONFIGURED,
    set: 'configs?',
    remove: 'names?',
    append: 'configs?',
    subtract: 'configs?',
    validateOnly: 'flag?',
  },
  describeConfigs: { ...CONFIGURED, all: 'flag?' },
  listTopics: {},
  listOffsets: { topic: 'text', partition: 'number' },
  deleteRecords: { topic: 'text', partition: 'number', beforeOffset: 'number' },
  electLeaders: { electionType: 'text', topic: 'text', partition: 'number' },
  deleteTopic: { topic: 'text' },
  listPartitionReassignments: {},
  beginTransaction: { client: 'text' },
  commitTransaction: { client: 'text' },
  abortTransaction: { client: 'text' },
  sendOffsetsToTransaction: { client: 'text', group: 'text', consumer: 'text?', offsets: 'offsets' },
  removeClient: { client: 'text' },
  pauseConsumer: { client: 'text' },
  resumeConsumer: { client: 'text' },
  seek: { client: 'text', topic: 'text', partition: 'number', to: 'place' },
  resetOffsets: { group: 'text', topic: 'text', partition: 'number', to: 'place' },
  produce: { client: 'text', topic: 'text', partition: 'number or null', key: 'text or null', value: 'text or null' },
};

/** How a command of that type is written in words; undefined when it cannot be. */
export function fieldsOf(type: string): Fields | undefined {
  return Object.hasOwn(READABLE, type) ? READABLE[type as Command['type']] : undefined;
}

/** `killProcess(b1)` or `cutLink(from=b1;to=b2)`; null when the command cannot be written so. */
export function writeCommand(command: Command): string | null {
  const fields = fieldsOf(command.type);
  if (fields === undefined) return null;
  const { type: _, ...values } = command as unknown as Readonly<Record<string, unknown>>;
  const args: string[] = [];
  for (const [name, value] of Object.entries(values)) {
    if (!Object.hasOwn(fields, name)) return null;
    if (value === null) continue;
    const written = writeValue(fields[name], value);
    if (written === null) return null;
    args.push(fields === ON_MACHINE ? written : `${name}=${written}`);
  }
  return `${command.type}(${args.join(';')})`;
}

/** As in a readable link, or only its name when it holds more than fits there. */
export function commandText(command: Command): string {
  return writeCommand(command) ?? command.type;
}

/** Tables are written `name:value,name:value`, lists `name,name`, offsets `orders-0:12`; null for what has no place in such a link. */
function writeValue(kind: FieldKind | undefined, value: unknown): string | null {
  if (kind === 'offsets') return writeOffsets(value as readonly OffsetAt[]);
  if (kind === 'configs?' || kind === 'names?') {
    const parts = Array.isArray(value)
      ? value.map((name: unknown) => [name])
      : Object.entries(value as Readonly<Record<string, unknown>>);
    const written = parts.map((part) => part.map((one) => escapeText(String(one))));
    return parts.length === 0 || written.flat().includes(null) ? null : written.map((part) => part.join(':')).join(',');
  }
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? escapeText(String(value))
    : null;
}

export interface OffsetAt {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

function writeOffsets(offsets: readonly OffsetAt[]): string | null {
  const written = offsets.map(({ topic, partition, offset }) => [escapeText(topic), `${partition}:${offset}`]);
  const isNamedTwice = new Set(offsets.map(({ topic, partition }) => `${topic}-${partition}`)).size < offsets.length;
  return offsets.length === 0 || isNamedTwice || written.flat().includes(null)
    ? null
    : written.map((part) => part.join('-')).join(',');
}

/** Percent-encoded, brackets and quotes too; null for text that is no Unicode (a lone surrogate). */
export function escapeText(value: string): string | null {
  try {
    return encodeURIComponent(value).replace(
      /[!'()*]/g,
      (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
    );
  } catch {
    return null;
  }
}
