import { readFileSync, statSync } from 'node:fs';
import type { Scenario } from '../engine/world/scenario.ts';
import { builtInScenario, builtInScenarios } from '../scenario/built-in/built-in-scenarios.ts';
import { MAX_SCENARIO_CHARS, parseScenarioText } from '../scenario/format/parse-scenario.ts';
import { UsageError } from '../kafka-tools/output.ts';

/** A UTF-8 character takes at most four bytes. */
const MAX_BYTES = 4 * MAX_SCENARIO_CHARS;

/** Returns the built-in scenario with this name, or else loads the file at this path. */
export function findScenario(nameOrPath: string): Scenario {
  return builtInScenario(nameOrPath) ?? readScenario(nameOrPath);
}

function readScenario(path: string): Scenario {
  const parsed = parseScenarioText(readScenarioFile(path));
  if (parsed.ok) return parsed.value;
  throw new UsageError(`${path}: ${parsed.path === '' ? '' : `${parsed.path} `}${parsed.reason}`);
}

function readScenarioFile(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined)
    throw new UsageError(
      `there is no file or built-in scenario named ${JSON.stringify(path)}; built-in scenarios: ${builtInScenarios.map((scenario) => scenario.name).join(', ')}`,
    );
  if (!stats.isFile()) throw new UsageError(`${path}: not a regular file`);
  if (stats.size > MAX_BYTES)
    throw new UsageError(`${path}: the file has ${stats.size} bytes, which is too large for a scenario`);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(path));
  } catch (error) {
    throw new UsageError(
      error instanceof TypeError
        ? `${path}: not valid UTF-8 text`
        : `${path}: cannot be read: ${error instanceof Error ? error.message : String(error)}`,
      { cause: error },
    );
  }
}
