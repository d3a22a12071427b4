import { BadInput } from '../checker.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';

/** One line of a recorded timeline: an action, a result that a client received, or a change of the metadata. */
export interface TimelineLine {
  /** The 1-based line number in the file. */
  readonly line: number;
  readonly ms: number;
  readonly event: string;
  /** All other fields, unchanged. */
  readonly fields: Readonly<Record<string, unknown>>;
}

export type Timeline = readonly TimelineLine[];

/** Parses JSON lines. Throws an error with the line number for anything that is not an object with `ms` and `event`. */
export function parseTimeline(text: string): Timeline {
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
  if (lines.length === 0) throw new BadInput('the timeline has no events');
  return lines;
}

function parseJsonLine(row: string, line: number): unknown {
  try {
    return JSON.parse(row);
  } catch (error) {
    throw new BadInput(`line ${line}: ${errorMessage(error)}`);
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

export function listField(line: TimelineLine, field: string): readonly unknown[] {
  const value = line.fields[field];
  if (!Array.isArray(value)) throw new BadInput(`line ${line.line}: "${field}" must be a list`);
  return value;
}

export function objectField(line: TimelineLine, field: string): Readonly<Record<string, unknown>> {
  const value = line.fields[field];
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new BadInput(`line ${line.line}: "${field}" must be an object`);
  return value as Record<string, unknown>;
}

/** Reads an optional object of configs, whose values may be numbers or booleans. */
export function configsField(line: TimelineLine, field: string): Readonly<Record<string, string>> {
  if (line.fields[field] === undefined) return {};
  return Object.fromEntries(Object.entries(objectField(line, field)).map(([name, value]) => [name, String(value)]));
}

/** Returns the id in a recorded node name such as `b2`, `c101`, `n3` or `zk1`. */
export function targetId(line: TimelineLine): number {
  const target = stringField(line, 'target');
  const id = /^(?:b|c|n|zk)(\d+)$/.exec(target)?.[1];
  if (id === undefined)
    throw new BadInput(`line ${line.line}: "target" must be like b1, c101, n1 or zk1, got ${target}`);
  return Number(id);
}

/** Returns whether the line's target is the given broker, which may also be a controller. */
export function targetsBroker(line: TimelineLine, brokerId: number): boolean {
  return line.fields['target'] === `b${brokerId}` || line.fields['target'] === `n${brokerId}`;
}

/** Returns whether the line kills or freezes a process, which then says nothing to its peers. */
export function isCrash(line: TimelineLine): boolean {
  return line.event === 'signal' && (line.fields['signal'] === 'KILL' || line.fields['signal'] === 'STOP');
}

/** Returns whether the line is a record of the metadata log with the given type. */
export function isRecord(line: TimelineLine, type: string): boolean {
  return line.event === 'record' && line.fields['type'] === type;
}

export function dataOf(record: TimelineLine): Readonly<Record<string, unknown>> {
  return objectField(record, 'data');
}
