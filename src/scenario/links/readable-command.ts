import type { Command } from '../../engine/world/command.ts';
import { parseCommand } from '../format/parse-command.ts';
import { LinkParseError } from './shared-run.ts';
import { fieldsOf, type Fields, type OffsetAt, takesOnlyMachine, type Syntax } from './write-command.ts';

function readOffsets(written: string, position: number): readonly OffsetAt[] {
  return Object.entries(readTable(written, position)).map(([key, offset]) => {
    const at = key.lastIndexOf('-');
    if (at < 1) throw new LinkParseError(position, `expected a partition such as orders-0, got ${quoted(key)}`);
    return {
      topic: key.slice(0, at),
      partition: readNumber(key.slice(at + 1), position),
      offset: readNumber(offset, position),
    };
  });
}

/** Parses the output of `writeCommand` and throws if it is invalid. `start` is the position of `source` in the link. */
export function readCommand(source: string, start: number): Command {
  const open = source.indexOf('(');
  if (open < 0 || !source.endsWith(')'))
    throw new LinkParseError(start, `expected a command such as killProcess(b1), got ${quoted(source)}`);
  const type = source.slice(0, open);
  const fields = fieldsOf(type);
  if (fields === undefined)
    throw new LinkParseError(start, `there is no command named ${quoted(type)} that a readable link supports`);
  const values = readArguments(fields, source.slice(open + 1, -1), start + open + 1);
  for (const [name, { isNullable }] of Object.entries(fields))
    if (!values.has(name) && isNullable) values.set(name, null);
  const parsed = parseCommand({ ...Object.fromEntries(values), type });
  if (!parsed.ok) throw new LinkParseError(start, `${type}: ${parsed.path} ${parsed.reason}`);
  return parsed.value;
}

function readArguments(fields: Fields, source: string, start: number): Map<string, unknown> {
  const values = new Map<string, unknown>();
  if (source === '') return values;
  let at = start;
  for (const argument of source.split(';')) {
    const equals = argument.indexOf('=');
    const name = equals < 0 && takesOnlyMachine(fields) ? 'machine' : argument.slice(0, Math.max(0, equals));
    const syntax = Object.hasOwn(fields, name) ? fields[name]?.syntax : undefined;
    if (syntax === undefined)
      throw new LinkParseError(at, `${quoted(argument)} is not one of ${Object.keys(fields).join(', ')}`);
    if (values.has(name)) throw new LinkParseError(at, `${name} appears more than once`);
    values.set(name, readValue(syntax, argument.slice(equals + 1), at + equals + 1));
    at += argument.length + 1;
  }
  return values;
}

function readValue(syntax: Syntax, written: string, position: number): unknown {
  if (syntax === 'names') return written.split(',').map((name) => unescapeText(name, position));
  if (syntax === 'table') return readTable(written, position);
  if (syntax === 'offsets') return readOffsets(written, position);
  const value = unescapeText(written, position);
  if (syntax === 'text' || (syntax === 'numberOrWord' && /^[a-z]+$/.test(value))) return value;
  if (syntax === 'boolean') {
    if (value === 'true' || value === 'false') return value === 'true';
    throw new LinkParseError(position, `expected true or false, got ${quoted(value)}`);
  }
  return readNumber(value, position);
}

function readNumber(value: string, position: number): number {
  if (!/^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/.test(value))
    throw new LinkParseError(position, `expected a number, got ${quoted(value)}`);
  return Number(value);
}

function readTable(written: string, start: number): Readonly<Record<string, string>> {
  const entries: [string, string][] = [];
  let position = start;
  for (const entry of written.split(',')) {
    const colon = entry.indexOf(':');
    if (colon < 0) throw new LinkParseError(position, `expected name:value, got ${quoted(entry)}`);
    entries.push([
      unescapeText(entry.slice(0, colon), position),
      unescapeText(entry.slice(colon + 1), position + colon + 1),
    ]);
    position += entry.length + 1;
  }
  return Object.fromEntries(entries);
}

export function unescapeText(value: string, position: number): string {
  try {
    return decodeURIComponent(value);
  } catch {
    throw new LinkParseError(position, `${quoted(value)} has invalid percent-encoding`);
  }
}

export function quoted(value: string): string {
  return JSON.stringify(value.length <= 40 ? value : `${value.slice(0, 37)}...`);
}
