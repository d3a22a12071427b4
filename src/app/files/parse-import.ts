import type { Scenario } from '../../engine/world/scenario.ts';
import type { InputFile } from './dropped-file.ts';
import { MAX_SCENARIO_CHARS, parseScenarioText } from '../../scenario/format/parse-scenario.ts';
import { decodeText, unwrapJson } from '../../scenario/format/saved-text.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { parseRecording } from '../../scenario/recording/parse-recording.ts';
import { isRecording, MAX_RECORDING_BYTES, type Recording } from '../../scenario/recording/recording.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { ImportNote } from '../../kafka-tools/import/import-notes.ts';
import { importCluster, type TrafficOptions } from '../../kafka-tools/import/imported-scenario.ts';
import { NOT_A_DESCRIPTION, readDescription, type ImportSource } from '../../kafka-tools/import/read-description.ts';
import { isJsonManifest } from '../../kafka-tools/import/split-input.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import { scenarioWarnings } from '../../scenario/config-warnings.ts';

/** The result of parsing pasted text or a file that the user wants to open. */
export type ImportResult =
  | {
      readonly ok: true;
      readonly kind: 'link' | 'scenario' | 'cluster';
      readonly run: SharedRun;
      readonly notes: readonly ImportNote[];
    }
  | ({ readonly ok: true; readonly kind: 'recording'; readonly notes: readonly [] } & Recording)
  | { readonly ok: false; readonly place: ImportErrorLocation | null; readonly reason: string; readonly file?: string };

/** The location of a parse error: a line or a link character, both one-based, or a scenario field. */
export type ImportErrorLocation =
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'character'; readonly character: number }
  | { readonly kind: 'field'; readonly path: string };

interface ImportOptions extends TrafficOptions {
  /** Reads a scenario file. The default needs no engine, and therefore rejects cues. */
  readonly readScenario?: (source: string) => Parsed<Scenario>;
}

/** Parses a link, a scenario or a recording, or any texts that describe one cluster. It detects each text's format. */
export function parseImport(input: string | readonly ImportSource[], options: ImportOptions): ImportResult {
  const sources = typeof input === 'string' ? [{ name: '', text: input }] : input;
  for (const { name, text } of sources) {
    const run = parseRun(text, options);
    if (run === null) continue;
    const reason = 'a scenario, link or recording is a whole run, and cannot be combined with other input';
    return sources.length === 1 ? run : { ok: false, place: null, reason, ...(name === '' ? {} : { file: name }) };
  }
  return parseCluster(sources, options);
}

/** Returns whether a text is a link, a scenario or a recording, even if it has errors. */
export function isWholeRun(source: string): boolean {
  return isRecording(source) || parseRun(source, { withProducers: false }) !== null;
}

function parseRun(source: string, options: ImportOptions): ImportResult | null {
  if (isRecording(source)) {
    const parsed = parseRecording(source);
    return parsed.ok
      ? { ok: true, kind: 'recording', notes: [], ...parsed.value }
      : { ok: false, place: null, reason: parsed.reason };
  }
  const text = source.length > MAX_SCENARIO_CHARS ? source : unwrapJson(source).trim();
  const link = /\s/.test(text) ? undefined : /#\/\d+\/.*/.exec(text)?.[0];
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
  // A reassignment plan is JSON too, but only a scenario has a `format` field.
  const isPlan = /"(version|partitions|topics)"\s*:/.test(text.slice(0, 200)) && !/"format"\s*:/.test(text);
  const hasScenarioFields = /"format"\s*:/.test(text) && /"cluster"\s*:/.test(text);
  if (hasScenarioFields || (text.startsWith('{') && !isPlan && !isJsonManifest(text))) {
    return importOfScenario((options.readScenario ?? parseScenarioText)(source));
  }
  return null;
}

function parseCluster(sources: readonly ImportSource[], options: ImportOptions): ImportResult {
  const read = readDescription(sources);
  if (!read.ok) {
    const { line, ...error } = read;
    return { ...error, place: { kind: 'line', line } };
  }
  const imported = importCluster(read.cluster, options);
  return imported.ok
    ? {
        ok: true,
        kind: 'cluster',
        run: runOfScenario(imported.scenario, imported.openAtMs * 1000),
        notes: [...imported.notes, ...configNotes(imported.scenario)],
      }
    : { ok: false, place: null, reason: imported.reason };
}

export function importOfScenario(parsed: Parsed<Scenario>): ImportResult {
  if (parsed.ok)
    return { ok: true, kind: 'scenario', run: runOfScenario(parsed.value, 0), notes: configNotes(parsed.value) };
  return { ok: false, place: parsed.path === '' ? null : { kind: 'field', path: parsed.path }, reason: parsed.reason };
}

function configNotes(scenario: Scenario): readonly ImportNote[] {
  return scenarioWarnings(scenario).map((text) => ({ type: 'configWarning', text }));
}

/** Returns whether the text is in a format that can be imported, even if it has errors. */
export function isImportFormat(source: string): boolean {
  if (isRecording(source)) return true;
  const result = parseImport(source, { withProducers: false });
  return result.ok || result.reason !== NOT_A_DESCRIPTION;
}

/** Wraps a scenario as a run. A time of 0 selects the default opening time. */
export function runOfScenario(scenario: Scenario, momentUs: number): SharedRun {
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

/** Returns a non-Kafka file's text, or null if it is binary or too long to be a scenario or a recording. */
export async function readImportText(file: InputFile): Promise<string | null> {
  if (file.size > MAX_RECORDING_BYTES) return null;
  try {
    const text = decodeText(new Uint8Array(await file.arrayBuffer()));
    return text !== null && (file.size <= 4 * MAX_SCENARIO_CHARS || isRecording(text)) ? text : null;
  } catch {
    // It is a folder, or the file has been removed.
    return null;
  }
}
