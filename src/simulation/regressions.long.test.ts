import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { playScenario } from '../runtime/in-process/play-scenario.ts';
import { parseScenarioText } from '../scenario/format/parse-scenario.ts';

const folder = new URL('./regressions/', import.meta.url);

function read(name: string) {
  const parsed = parseScenarioText(readFileSync(new URL(name, folder), 'utf8'));
  if (!parsed.ok) throw new Error(`${parsed.path}: ${parsed.reason}`);
  return parsed.value;
}

test.each(readdirSync(folder))('%s, which simulate once reported as an engine bug, passes', (name) => {
  const { violations, claims } = playScenario(read(name));
  expect(violations).toEqual([]);
  expect(claims.filter(({ verdict }) => verdict?.holds !== true)).toEqual([]);
});

test('the losses include what a leader acknowledged after an unclean election had deposed it', () => {
  let acknowledgedCount = 0;
  const { losses } = playScenario(read('acknowledged-after-unclean-election.json'), {
    onTrace: ({ event }) => {
      // Broker 1 has committed 70 records when broker 2 is elected.
      if (event.type === 'RecordsAcknowledged' && event.nodeId === 1 && event.baseOffset >= 70)
        acknowledgedCount += event.recordCount;
    },
  });
  expect(losses.at(-1)).toMatchObject({ kind: 'unclean election', fromOffset: 70, recordCount: acknowledgedCount });
});
