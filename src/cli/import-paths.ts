import { existsSync } from 'node:fs';
import { parseImport, type ImportErrorLocation } from '../app/files/parse-import.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import type { ImportNote } from '../kafka-tools/import/import-notes.ts';
import type { TrafficOptions } from '../kafka-tools/import/imported-scenario.ts';
import { InputError } from '../kafka-tools/output.ts';
import { toRunRequest } from '../runtime/api/run-request.ts';
import { readScenarioText } from '../runtime/cues/read-scenario.ts';
import { builtInScenario } from '../scenario/built-in/built-in-scenarios.ts';
import { scenarioOfRun } from '../scenario/links/exported-scenario.ts';
import { readEnvFile } from './env-files.ts';
import { findScenario, isLink } from './scenario-file.ts';
import { readTextFile } from './text-file.ts';

export interface ImportedScenario {
  readonly scenario: Scenario;
  readonly notes: readonly ImportNote[];
}

/** Returns the scenario of a link, a built-in name, a scenario file, or files that together describe one cluster. */
export function importPaths(
  paths: readonly string[],
  traffic: TrafficOptions = { withProducers: true },
): ImportedScenario {
  const [first = ''] = paths;
  const isBuiltIn = isLink(first)
    ? first.includes('#/1/lesson/')
    : !existsSync(first) && builtInScenario(first) !== undefined;
  if (paths.length === 1 && isBuiltIn) return { scenario: findScenario(first), notes: [] };
  const sources = paths.map((name) => ({
    name,
    text: isLink(name) ? name : readTextFile(name),
    readEnvFile: (reference: string) => readEnvFile(name, reference),
  }));
  const result = parseImport(sources, { ...traffic, readScenario: readScenarioText });
  if (!result.ok)
    throw new InputError(`${result.file ?? paths.join(', ')}: ${describePlace(result.place)}${result.reason}`);
  const { run, kind, notes } = result;
  const opening = kind === 'link' ? { openMs: toRunRequest(run).momentUs / 1000 } : {};
  return { scenario: { ...scenarioOfRun(run), ...opening }, notes };
}

function describePlace(place: ImportErrorLocation | null): string {
  if (place === null) return '';
  if (place.kind === 'field') return `${place.path} `;
  return place.kind === 'line' ? `line ${place.line}: ` : `character ${place.character}: `;
}
