import { BadInput } from '../checker.ts';

/** One line of a recorded timeline: an action, a result that a client received, or a znode change. */
export interface TimelineLine {
  /** The 1-based line number in the file. */
  readonly line: number;
  readonly ms: number;
  readonly event: string;
  /** All other fields, unchanged. */
  readonly fields: Readonly<Record<string, unknown>>;
}

export interface Timeline {
  readonly name: string;
  readonly lines: readonly TimelineLine[];
}

/** The settings from a `producer` line, translated to Kafka config names. */
export interface RecordedProducer {
  readonly name: string;
  readonly configs: Readonly<Record<string, string>>;
}

/** Parses JSON lines. Throws an error with the line number for anything that is not an object with `ms` and `event`. */
export function parseTimeline(name: string, text: string): Timeline {
  const lines: TimelineLine[] = [];
  for (const [index, row] of text.split('\n').entries()) {
    if (row.trim() === '') continue;
    const line = index + 1;
    const value = parseJsonLine(row, line);
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw new BadInput(`line ${line}: not an object`);
    const { ms, event, ...fields } = value as Record<string, unknown>;
    if (typeof ms !== 'number' || typeof event !== 'string')
      throw new BadInput(`line ${line}: "ms" must be a number and "event" a string`);
    lines.push({ line, ms, event, fields });
  }
  return { name, lines };
}

function parseJsonLine(row: string, line: number): unknown {
  try {
    return JSON.parse(row);
  } catch (error) {
    throw new BadInput(`line ${line}: ${error instanceof Error ? error.message : String(error)}`);
  }
}

export function stringField(line: TimelineLine, field: string): string {
  const value = line.fields[field];
  if (typeof value !== 'string') throw new BadInput(`line ${line.line}: "${field}" must be a string`);
  return value;
}

export function numberField(line: TimelineLine, field: string): number {
  const value = line.fields[field];
  if (typeof value !== 'number') throw new BadInput(`line ${line.line}: "${field}" must be a number`);
  return value;
}

export function parseProducer(line: TimelineLine): RecordedProducer {
  const { fields } = line;
  const configs: Record<string, string> = {};
  for (const [field, name] of Object.entries(CONFIG_NAMES)) {
    const value = fields[field];
    if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
      configs[name] = `${value}`;
  }
  return { name: stringField(line, 'name'), configs };
}

const CONFIG_NAMES: Readonly<Record<string, string>> = {
  acks: 'acks',
  idempotence: 'enable.idempotence',
  deliveryTimeoutMs: 'delivery.timeout.ms',
  requestTimeoutMs: 'request.timeout.ms',
  maxBlockMs: 'max.block.ms',
  lingerMs: 'linger.ms',
  retries: 'retries',
};

/** The data of a watched znode without the fields that vary between runs, or null if the znode does not exist. */
export type ZnodeData = object | number | readonly number[] | null;

export interface ZnodeChange {
  readonly ms: number;
  readonly path: string;
  readonly data: ZnodeData;
}

/** Returns the recorded znode changes. A `znode-gone` event becomes a change to null. */
export function recordedChanges(timeline: Timeline): readonly ZnodeChange[] {
  return timeline.lines.flatMap((line) => {
    if (line.event === 'znode')
      return [{ ms: line.ms, path: stringField(line, 'path'), data: line.fields['data'] ?? null }];
    return line.event === 'znode-gone' ? [{ ms: line.ms, path: stringField(line, 'path'), data: null }] : [];
  });
}

/** Returns the first recorded data of a path, or undefined if the path never appears. */
export function firstData(timeline: Timeline, path: string): ZnodeData | undefined {
  return recordedChanges(timeline).find((change) => change.path === path)?.data;
}
