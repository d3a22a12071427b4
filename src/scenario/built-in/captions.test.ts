import { describe, expect, test } from 'vitest';
import { parseScenario } from '../format/parse-scenario.ts';
import { variantsOf } from './built-in.ts';
import { builtInScenarios } from './built-in-scenarios.ts';
import { openingTimeOf } from './opening-time.ts';

/** A caption that does not pause playback stays at least this long. */
const MIN_READING_MS = 4000;

const STORIES = builtInScenarios.flatMap(variantsOf).filter(({ source }) => source.captions !== undefined);

describe.each(STORIES)('the captions of $key', ({ source, scenario }) => {
  const { captions = [] } = scenario;

  test('name events instead of times, apart from the introduction, and come in order before the end', () => {
    expect(source.captions?.slice(1).filter(({ at }) => at === undefined)).toEqual([]);
    expect(parseScenario(scenario)).toMatchObject({ ok: true });
    expect(captions.at(-1)?.atMs).toBeLessThan(scenario.untilMs);
  });

  test('do not mention the other control plane', () => {
    expect(JSON.stringify(captions)).not.toMatch(scenario.cluster.mode === 'kraft' ? /ZooKeeper|주키퍼/ : /KRaft/);
  });

  test('pause once, and otherwise stay long enough to be read', () => {
    expect(captions.filter(({ pauses }) => pauses === true)).toHaveLength(1);
    const hurried = captions.filter(
      ({ atMs, pauses }, i) =>
        pauses !== true &&
        (captions[i + 1]?.atMs ?? Infinity) - Math.max(atMs, openingTimeOf(scenario) / 1000) < MIN_READING_MS,
    );
    expect(hurried).toEqual([]);
  });
});
