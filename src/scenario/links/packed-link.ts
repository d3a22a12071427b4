import * as v from 'valibot';
import { deflateSync, Inflate } from 'fflate';
import { concatBytes, utf8Decode, utf8Encode } from '../../engine/kernel/bytes.ts';
import { builtInScenario } from '../built-in/built-in-scenarios.ts';
import { commandParser } from '../format/parse-command.ts';
import { MAX_COMMANDS, scenarioParser } from '../format/parse-scenario.ts';
import {
  refine,
  integer,
  list,
  nullable,
  object,
  oneOf,
  optional,
  text,
  type Parser,
  textOr,
  parseWith,
  parseFailure,
  type Parsed,
} from '../format/schema.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { fromBase64Url } from './base64url.ts';
import { uiStateParser } from './ui-state-parser.ts';
import {
  validateFork,
  indexOutOfOrder,
  LINK_LIMITS,
  LinkParseError,
  validateLinkTime,
  type SharedRun,
} from './shared-run.ts';
import { crc32 } from '../../engine/kernel/crc32.ts';
import { base64UrlEncode } from '../../engine/kernel/base64.ts';

const CHECKSUM_BYTES = 4;
/** Deflate expands by at most about 1,000 times, so one slice cannot exhaust memory before the size check. */
const INFLATE_SLICE_BYTES = 1024;

const instantUs = integer({ min: 0, max: LINK_LIMITS.instantUs });

/** The name of a built-in scenario, or a complete scenario. */
const scenarioOrName: Parser<Scenario> = textOr(
  v.pipe(
    v.string(),
    v.rawTransform(({ dataset: { value: name }, addIssue, NEVER }) => {
      const scenario = builtInScenario(name);
      if (scenario === undefined)
        addIssue({ message: `there is no scenario named ${JSON.stringify(name.slice(0, 60))}` });
      return scenario ?? NEVER;
    }),
  ),
  scenarioParser,
);

const hash = refine(text({ max: 16 }), (value) =>
  /^[0-9a-f]{16}$/.test(value) ? null : { path: '', reason: 'expected 16 hexadecimal digits' },
);

const packedRun = refine(
  object({
    scenario: scenarioOrName,
    seed: integer({ min: 0, max: 4_294_967_295 }),
    script: oneOf('played', 'replaced'),
    commands: list(object({ atUs: instantUs, command: commandParser }), MAX_COMMANDS),
    momentUs: instantUs,
    engineVersion: nullable(integer({ min: 0, max: 1_000_000 })),
    traceHash: nullable(hash),
    branch: optional(object({ name: text({ min: 1, max: LINK_LIMITS.branchNameChars }), forkUs: instantUs })),
    look: optional(uiStateParser),
    intro: optional(
      object({ title: text({ max: LINK_LIMITS.titleChars }), note: text({ max: LINK_LIMITS.noteChars }) }),
    ),
  }),
  (run) => {
    const late = indexOutOfOrder(run.commands);
    if (late >= 0) return { path: `commands[${late}].atUs`, reason: 'is earlier than the command before it' };
    const far = validateLinkTime(run.momentUs);
    if (far !== null) return { path: 'momentUs', reason: far };
    const error = validateFork(run.branch ?? null, run.momentUs);
    return error === null ? null : { path: 'branch.forkUs', reason: error };
  },
);

/** Encodes the part after `#/1/~`: the JSON's CRC-32 followed by the deflated JSON, in base64url. */
export function writePacked(run: SharedRun, scenario: Scenario | string): string {
  const { seed, script, commands, momentUs, engineVersion, traceHash, branch, look, intro } = run;
  const extras = {
    ...(branch === null ? {} : { branch }),
    ...(Object.keys(look).length === 0 ? {} : { look }),
    ...(intro === undefined ? {} : { intro }),
  };
  return packJson({ scenario, seed, script, commands, momentUs, engineVersion, traceHash, ...extras });
}

/** Encodes a value as its JSON's CRC-32 followed by the deflated JSON, in base64url. */
export function packJson(value: object): string {
  const json = utf8Encode(JSON.stringify(value));
  return base64UrlEncode(concatBytes([checksumOf(json), deflateSync(json, { level: 9 })]));
}

/** Decodes the output of `writePacked` and throws if it is invalid. `start` is its position in the link. */
export function readPacked(source: string, start: number): SharedRun {
  const parsed = parseWith(packedRun, unpackJson(source, start));
  if (!parsed.ok) throw new LinkParseError(start, `${parsed.path === '' ? 'the run' : parsed.path} ${parsed.reason}`);
  const { branch = null, look = {}, ...run } = parsed.value;
  return { ...run, branch, look };
}

/** Decodes the output of `packJson` and throws if it is invalid. */
export function unpackJson(source: string, start: number): unknown {
  const bytes = fromBase64Url(source, start);
  if (bytes.length <= CHECKSUM_BYTES) throw new LinkParseError(start + source.length, 'the link is incomplete');
  const json = inflate(bytes.subarray(CHECKSUM_BYTES), start);
  const checksum = checksumOf(json);
  if (checksum.some((byte, i) => byte !== bytes[i]))
    throw new LinkParseError(start, 'the link is corrupt: its checksum is wrong');
  return parseJson(json, start);
}

/** Like `unpackJson`, but returns the error. */
export function parsePacked(source: string): Parsed<unknown> {
  try {
    return { ok: true, value: unpackJson(source, 0) };
  } catch (error) {
    if (error instanceof LinkParseError) return parseFailure('', error.message);
    throw error;
  }
}

function inflate(deflated: Uint8Array, start: number): Uint8Array {
  const parts: Uint8Array[] = [];
  let sizeBytes = 0;
  let ended = false;
  const inflater = new Inflate((part, final) => {
    parts.push(part.slice());
    sizeBytes += part.length;
    ended ||= final;
  });
  for (let at = 0; at < deflated.length; at += INFLATE_SLICE_BYTES) {
    const end = Math.min(deflated.length, at + INFLATE_SLICE_BYTES);
    try {
      inflater.push(deflated.slice(at, end), end === deflated.length);
    } catch {
      throw new LinkParseError(start, 'the link is corrupt: it cannot be decompressed');
    }
    if (sizeBytes > LINK_LIMITS.jsonBytes)
      throw new LinkParseError(start, `the link contains more than ${LINK_LIMITS.jsonBytes} bytes`);
  }
  if (!ended) throw new LinkParseError(start, 'the link is incomplete');
  return concatBytes(parts);
}

function parseJson(json: Uint8Array, start: number): unknown {
  try {
    return JSON.parse(utf8Decode(json));
  } catch {
    throw new LinkParseError(start, 'the link does not contain a run');
  }
}

/** Returns gzip's CRC-32 in big-endian order. */
function checksumOf(bytes: Uint8Array): Uint8Array {
  const word = crc32(bytes);
  return Uint8Array.of(word >>> 24, word >>> 16, word >>> 8, word);
}
