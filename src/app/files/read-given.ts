import type { Scenario } from '../../engine/world/scenario.ts';
import type { GivenFile } from './dropped-file.ts';
import { MOST_SCENARIO_CHARS, parseScenarioText } from '../../scenario/format/parse-scenario.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { ImportNote } from '../../kafka-tools/import/import-notes.ts';
import { importCluster } from '../../kafka-tools/import/imported-scenario.ts';
import { readToolOutput } from '../../kafka-tools/import/read-tool-output.ts';

/** What somebody gave the page to open: a file's text, or something pasted. */
export type Given =
  | {
      readonly ok: true;
      readonly kind: 'link' | 'scenario' | 'cluster';
      readonly run: SharedRun;
      readonly notes: readonly ImportNote[];
    }
  | { readonly ok: false; readonly place: GivenPlace | null; readonly reason: string };

/** Where a text cannot be read: a line of it, a character of a link (both from 1), or a field of a scenario. */
export type GivenPlace =
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'character'; readonly character: number }
  | { readonly kind: 'field'; readonly path: string };

/** Reads a link, a scenario, or what Kafka's tools printed; which of them it is, the text says itself. */
export function readGiven(source: string, options: { readonly withProducers: boolean }): Given {
  const text = source.trim();
  const link = /^\S*(#\/\d+\/\S*)$/.exec(text)?.[1];
  if (link !== undefined) {
    const decoded = decodeLink(link);
    return decoded.ok
      ? { ok: true, kind: 'link', run: decoded.run, notes: [] }
      : {
          ok: false,
          place: { kind: 'character', character: decoded.position + 1 + text.indexOf('#/') },
          reason: decoded.reason,
        };
  }
  if (text.startsWith('{') && !/"(partitions|topics)"\s*:/.test(text.slice(0, 200))) {
    const parsed = parseScenarioText(source);
    if (parsed.ok) return { ok: true, kind: 'scenario', run: runOf(parsed.value, 0), notes: [] };
    return {
      ok: false,
      place: parsed.path === '' ? null : { kind: 'field', path: parsed.path },
      reason: parsed.reason,
    };
  }
  const read = readToolOutput(source);
  if (!read.ok) return { ok: false, place: { kind: 'line', line: read.line }, reason: read.reason };
  const imported = importCluster(read.cluster, options);
  return imported.ok
    ? { ok: true, kind: 'cluster', run: runOf(imported.scenario, imported.openAtMs * 1000), notes: imported.notes }
    : { ok: false, place: null, reason: imported.reason };
}

/** A scenario from its beginning; at 0 it is opened where scenarios open. */
function runOf(scenario: Scenario, momentUs: number): SharedRun {
  return {
    scenario,
    seed: scenario.seed,
    script: 'played',
    commands: [],
    momentUs,
    engineVersion: null,
    traceHash: null,
    branch: null,
    look: {},
  };
}

/** The text of a file that is none of Kafka's own, if it is text and short enough to be a scenario; else null. */
export async function readGivenText(given: GivenFile): Promise<string | null> {
  if (given.size > 4 * MOST_SCENARIO_CHARS) return null;
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(await given.arrayBuffer());
    return text.includes('\0') ? null : text;
  } catch {
    // Bytes that are no text, a folder, or a file that went meanwhile.
    return null;
  }
}
