import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { playScenario } from '../runtime/in-process/play-scenario.ts';
import { parseScenarioText } from '../scenario/format/parse-scenario.ts';

const folder = new URL('./regressions/', import.meta.url);

test.each(readdirSync(folder))('%s, which simulate once reported as an engine bug, passes', (name) => {
  const parsed = parseScenarioText(readFileSync(new URL(name, folder), 'utf8'));
  if (!parsed.ok) throw new Error(`${parsed.path}: ${parsed.reason}`);
  const { violations, claims } = playScenario(parsed.value);
  expect(violations).toEqual([]);
  expect(claims.filter(({ verdict }) => verdict?.holds !== true)).toEqual([]);
});
