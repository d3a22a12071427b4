import { LIMITS } from '../../engine/kernel/limits.ts';
import { findJsonSyntaxError } from '../format/json-syntax-error.ts';
import { commandParser } from '../format/parse-command.ts';
import { scenarioParser } from '../format/parse-scenario.ts';
import { CODE_FENCE, splitLines } from '../format/saved-text.ts';
import {
  integer,
  isObject,
  object,
  oneOf,
  parseFailure,
  parseWith,
  refine,
  text,
  type Parsed,
  type ParseFailure,
  type Parser,
} from '../format/schema.ts';
import type { SharedCommand } from '../links/shared-run.ts';
import {
  MAX_RECORDING_BYTES,
  type RecordedSyncPoint,
  type Recording,
  type RecordingHeader,
  type RecordingLine,
} from './recording.ts';

type BodyLine = Exclude<RecordingLine, RecordingHeader>;

interface Line {
  readonly number: number;
  readonly text: string;
}

const atUs = integer({ min: 0, max: LIMITS.timeMs * 1000 });
const headerParser: Parser<RecordingHeader> = object({
  highwaterRecording: oneOf(1),
  engineVersion: integer({ min: 1, max: Number.MAX_SAFE_INTEGER }),
  scenario: scenarioParser,
});
const commandLineParser: Parser<BodyLine> = object({ atUs, command: commandParser });
const syncPointParser: Parser<BodyLine> = object({
  atUs,
  traceHash: refine(text({ max: 16 }), (hash) =>
    /^[0-9a-f]{16}$/.test(hash) ? null : { path: '', reason: 'must be 16 hex digits' },
  ),
});
const endParser: Parser<BodyLine> = object({ end: oneOf('stopped', 'limit', 'failed') });

/** Parses the text of a recording. The reason of an error names its line, and its path is empty. */
export function parseRecording(source: string): Parsed<Recording> {
  if (source.length > MAX_RECORDING_BYTES)
    return parseFailure('', `the recording is too large; the limit is ${MAX_RECORDING_BYTES} bytes`);
  const [first, ...body] = splitLines(source)
    .map((line, i) => ({ number: i + 1, text: line.trim() }))
    .filter((line) => line.text !== '' && !CODE_FENCE.test(line.text));
  if (first === undefined) return parseFailure('', 'the recording is empty');
  const header = parseHeader(first);
  return header.ok ? parseBody(header.value, body) : header;
}

function parseHeader(line: Line): Parsed<RecordingHeader> {
  const json = parseJson(line);
  if (!json.ok) return json;
  const format = isObject(json.value) ? json.value['highwaterRecording'] : undefined;
  if (typeof format === 'number' && format > 1)
    return failureAt(line, `format ${format} needs a newer version of Highwater; this version supports format 1`);
  return parseLine(line, headerParser, json.value);
}

function parseBody(header: RecordingHeader, lines: readonly Line[]): Parsed<Recording> {
  const commands: SharedCommand[] = [];
  const syncPoints: RecordedSyncPoint[] = [];
  let end: Recording['end'] = 'interrupted';
  let latestUs = 0;
  for (const line of lines) {
    if (end !== 'interrupted') return failureAt(line, 'there is more text after the end of the recording');
    const json = parseJson(line);
    // A process that is killed can leave its last line incomplete.
    if (!json.ok && line === lines.at(-1) && line.text.startsWith('{')) break;
    const parsed = json.ok ? parseLine(line, bodyParserOf(json.value), json.value) : json;
    if (!parsed.ok) return parsed;
    const entry = parsed.value;
    if ('end' in entry) {
      end = entry.end;
      continue;
    }
    if (entry.atUs < latestUs) return failureAt(line, `atUs is ${entry.atUs}, but an earlier line has ${latestUs}`);
    latestUs = entry.atUs;
    // A replay issues all commands of an instant, so only a sync point that follows all of them can be compared.
    if (syncPoints.at(-1)?.atUs === entry.atUs) syncPoints.pop();
    if ('command' in entry) commands.push(entry);
    else syncPoints.push(entry);
  }
  return { ok: true, value: { run: runOf(header, commands, syncPoints.at(-1)), syncPoints, end } };
}

function runOf(
  { scenario, engineVersion }: RecordingHeader,
  commands: readonly SharedCommand[],
  last: RecordedSyncPoint | undefined,
): Recording['run'] {
  const momentUs = last?.atUs ?? commands.at(-1)?.atUs ?? 0;
  return {
    scenario: { ...scenario, untilMs: Math.ceil(momentUs / 1000) },
    seed: scenario.seed,
    script: 'replaced',
    commands,
    momentUs,
    engineVersion,
    traceHash: last?.traceHash ?? null,
    branch: null,
    look: {},
    startsPaused: true,
    isRecording: true,
  };
}

function bodyParserOf(value: unknown): Parser<BodyLine> {
  if (isObject(value) && 'end' in value) return endParser;
  return isObject(value) && 'traceHash' in value ? syncPointParser : commandLineParser;
}

function parseJson(line: Line): Parsed<unknown> {
  try {
    return { ok: true, value: JSON.parse(line.text) };
  } catch (error) {
    const reason = findJsonSyntaxError(line.text)?.reason ?? String(error);
    return failureAt(line, `invalid JSON: ${reason}; a recording has one complete JSON object on each line`);
  }
}

function parseLine<T>(line: Line, parser: Parser<T>, value: unknown): Parsed<T> {
  const parsed = parseWith(parser, value);
  return parsed.ok ? parsed : failureAt(line, `${parsed.path} ${parsed.reason}`.trim());
}

function failureAt(line: Line, reason: string): ParseFailure {
  return parseFailure('', `line ${line.number}: ${reason}`);
}
