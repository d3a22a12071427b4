import { assert } from '../../engine/kernel/assert.ts';
import { builtInScenario } from '../built-in/built-in-scenarios.ts';
import { readPacked, writePacked } from './packed-link.ts';
import { quoted } from './readable-command.ts';
import { readReadable, writeReadable } from './readable-link.ts';
import {
  indexOutOfOrder,
  LINK_LIMITS,
  LinkParseError,
  validateLinkTime,
  type DecodedLink,
  type EncodedLink,
  type SharedRun,
} from './shared-run.ts';
import { modeSwitchError } from '../../projection/other-mode.ts';
import { scenarioAsChosen } from '../built-in/chosen-scenario.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { withoutSecrets } from '../../engine/configs/secret-configs.ts';

export const LINK_VERSION = 1;

/**
 * Encodes a run as a URL fragment including `#`, readable if short and compressed otherwise. Built-in scenarios are
 * referenced by name and others are embedded. Secret configs are hidden.
 */
export function encodeLink(input: SharedRun): EncodedLink {
  const hidden = withoutSecrets(input);
  // A hidden value has another size, which can change the trace.
  const run = hidden === input ? input : { ...hidden, traceHash: null };
  assert(indexOutOfOrder(run.commands) < 0, 'commands in the order of their times');
  if (run.commands.some(({ command }) => command.type === 'externalSend'))
    return { ok: false, reason: 'A link cannot hold the requests of real clients. Share the recording instead.' };
  const far = validateLinkTime(run.momentUs);
  if (far !== null) return { ok: false, reason: `The run does not fit in a link: ${far}. Save it as a file instead.` };
  const { mode } = run.scenario.cluster;
  const original = builtInScenario(run.scenario.name);
  const isBuiltInForMode =
    original !== undefined &&
    modeSwitchError(original, mode) === null &&
    isSameScenario(run.scenario, scenarioAsChosen(original, { mode }));
  const readable = isBuiltInForMode ? writeReadable(run) : null;
  const builtIn = isBuiltInForMode && original.cluster.mode === mode;
  const head = `#/${LINK_VERSION}/`;
  if (readable !== null && head.length + readable.length <= LINK_LIMITS.readableChars)
    return { ok: true, link: head + readable };
  const link = `${head}~${writePacked(run, builtIn ? run.scenario.name : run.scenario)}`;
  const decoded = link.length <= LINK_LIMITS.chars ? decodeLink(link) : null;
  if (decoded === null)
    return {
      ok: false,
      reason: `The link would have ${link.length} characters; at most ${LINK_LIMITS.chars} are allowed. Save the run as a file instead.`,
    };
  return decoded.ok
    ? { ok: true, link }
    : { ok: false, reason: `The run does not fit in a link: ${decoded.reason}. Save it as a file instead.` };
}

/** Decodes a URL fragment including `#`. An invalid link is rejected with a position and reason. */
export function decodeLink(link: string): DecodedLink {
  try {
    if (link.length > LINK_LIMITS.chars)
      throw new LinkParseError(
        LINK_LIMITS.chars,
        `the link has ${link.length} characters; at most ${LINK_LIMITS.chars} are allowed`,
      );
    const head = /^#\/(\d{1,9})\//.exec(link);
    if (head === null)
      throw new LinkParseError(0, `expected a link such as #/${LINK_VERSION}/first-look, got ${quoted(link)}`);
    const version = Number(head[1]);
    return { ok: true, run: readVersion(version, link, head[0].length) };
  } catch (error) {
    if (error instanceof LinkParseError) return { ok: false, position: error.position, reason: error.message };
    throw error;
  }
}

/** Dispatches on the format version. Each older format has its own reader, which upgrades it. */
function readVersion(version: number, link: string, start: number): SharedRun {
  switch (version) {
    case 1:
      return link.charAt(start) === '~'
        ? readPacked(link.slice(start + 1), start + 1)
        : readReadable(link.slice(start), start);
    default:
      throw new LinkParseError(
        2,
        version > LINK_VERSION
          ? `the link has format ${version}, which needs a newer version of Highwater`
          : `unknown link format ${version}`,
      );
  }
}

function isSameScenario(a: Scenario, b: Scenario): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
