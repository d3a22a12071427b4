import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { isNear } from '../is-near.ts';
import { firstSeeds, IS_SWEEP } from '../sweep/seeds.ts';
import { expectedRate, LOAD_CASES, loadCaseNamed, scenarioOf, type LoadCase } from './load-cases.ts';
import { playLoadCase, type LoadResult } from './play-load-case.ts';

const FIDELITY = '../../../docs/reference/fidelity.md';
const CI_CASES = [
  'p1-r3-acks-1-min-isr-1',
  'p1-r1-acks-1-2-groups',
  'p3-r3-acks-all',
  'p1-r3-acks-all-large',
  'p1-r3-acks-all-slow-cards',
  'p3-r3-acks-all-slow-cards',
  'p3-r3-acks-all-1-group-slow-cards',
  'p3-r3-acks-all-2-groups-slow-cards',
];
const TOLERANCE = 0.1;
/** A leader looks for lagging followers every half `replica.lag.time.max.ms`, at any phase to the start of the load. */
const ISR_CHECK_SECONDS = 15;

const results = new Map<string, LoadResult>();

function resultOf(loadCase: LoadCase, seed: number): LoadResult {
  const key = `${loadCase.name} ${seed}`;
  const result = results.get(key) ?? playLoadCase(loadCase, seed);
  results.set(key, result);
  return result;
}

test('every case is a valid scenario', () => {
  for (const loadCase of LOAD_CASES)
    expect(parseScenario(JSON.parse(JSON.stringify(scenarioOf(loadCase))))).toMatchObject({ ok: true });
});

describe.each(IS_SWEEP ? LOAD_CASES : CI_CASES.map(loadCaseNamed))('$name', (loadCase) => {
  const { measured, formulaPerSecond } = loadCase;

  describe.each(firstSeeds({ ci: 1, sweep: 3 }))('with seed %i', (seed) => {
    test('fails no record and violates no invariant', () => {
      expect(resultOf(loadCase, seed).errors).toEqual([]);
    });

    if (measured === undefined) {
      test("reaches 90 percent of Kafka's best run, and stays within the capacity of the cards", () => {
        const { acknowledgedPerSecond, consumedPerSecond } = resultOf(loadCase, seed);
        for (const rate of [acknowledgedPerSecond, ...consumedPerSecond]) {
          expect(rate).toBeGreaterThanOrEqual((1 - TOLERANCE) * expectedRate(loadCase));
          expect(rate).toBeLessThanOrEqual(formulaPerSecond);
        }
      });
      return;
    }

    test("acknowledges and consumes within 10 percent of Kafka's rates", () => {
      const { acknowledgedPerSecond, consumedPerSecond } = resultOf(loadCase, seed);
      expect(acknowledgedPerSecond).toSatisfy(isNear(measured.acknowledgedPerSecond, TOLERANCE));
      for (const [i, recorded] of measured.consumedPerSecond.entries())
        expect(consumedPerSecond[i]).toSatisfy(isNear(recorded, TOLERANCE));
    });

    const [, shrunk, expanded] = measured.isr ?? [];
    if (shrunk === undefined) {
      test('keeps its ISR', () => expect(resultOf(loadCase, seed).isrChanges).toEqual([]));
      return;
    }

    test('drops both followers from the ISR within one check of when Kafka did', () => {
      const first = required(resultOf(loadCase, seed).isrChanges[0], 'a change of the ISR');
      expect([first.isr]).toEqual(shrunk.isr);
      expect(Math.abs(first.atSecond - shrunk.fromSecond)).toBeLessThan(ISR_CHECK_SECONDS);
    });

    test('takes them back before the next check if Kafka did, and otherwise keeps them out', () => {
      const [first, ...later] = resultOf(loadCase, seed).isrChanges;
      const beforeNextCheck = later.filter(({ atSecond }) => atSecond < (first?.atSecond ?? 0) + ISR_CHECK_SECONDS / 2);
      if (expanded === undefined) expect(later).toEqual([]);
      else expect([beforeNextCheck.at(-1)?.isr.toSorted((a, b) => a - b)]).toEqual(expanded.isr);
    });
  });
});

function rowOf(loadCase: LoadCase): string {
  const { acknowledgedPerSecond, consumedPerSecond } = resultOf(loadCase, 1);
  const { name, measured } = loadCase;
  const percent = Math.round(100 * (acknowledgedPerSecond / expectedRate(loadCase) - 1));
  const cells = [
    `\`${name}\``,
    `${measured === undefined ? '≥ ' : ''}${expectedRate(loadCase)}`,
    acknowledgedPerSecond,
    measured === undefined ? '' : `${percent > 0 ? '+' : ''}${percent} %`,
    measured?.consumedPerSecond.join(', ') ?? '',
    consumedPerSecond.join(', '),
  ];
  return `| ${cells.join(' | ')} |\n`;
}

test.runIf(IS_SWEEP)('docs/reference/fidelity.md has the rates (npm run update rewrites it)', async () => {
  const rows = LOAD_CASES.map(rowOf).join('');
  const page = readFileSync(new URL(FIDELITY, import.meta.url), 'utf8');
  await expect(page.replace(/(?<=^\| Case \|.*\n.*\n)(\|.*\n)*/m, rows)).toMatchFileSnapshot(FIDELITY);
});
