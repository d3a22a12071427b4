import type { Scenario } from '../../engine/world/scenario.ts';
import type { CuedScenario } from '../../scenario/format/cue.ts';
import { hasCues } from '../../scenario/format/has-cues.ts';
import { parseScenario, parseScenarioJson } from '../../scenario/format/parse-scenario.ts';
import { parseWith, type Parsed } from '../../scenario/format/schema.ts';
import { scriptParser } from './parse-cues.ts';
import { resolveCues } from './resolve-cues.ts';

/** Validates an untrusted scenario, and plays it if it has cues to resolve. */
export function readScenario(value: unknown, seed?: number): Parsed<Scenario> {
  if (!hasCues(value)) return parseScenario(value);
  const script = parseWith(scriptParser, value);
  const resolved = script.ok ? resolveCues(script.value as CuedScenario, seed) : script;
  return resolved.ok ? parseScenario(resolved.value) : resolved;
}

/** Does the same for the text of a scenario file. */
export function readScenarioText(source: string, seed?: number): Parsed<Scenario> {
  const json = parseScenarioJson(source);
  return json.ok ? readScenario(json.value, seed) : json;
}
