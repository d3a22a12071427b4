import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Claim } from '../../engine/world/claim.ts';
import { ENGINE_VERSION } from '../engine-version.ts';
import { builtInScenarios } from '../built-in/built-in-scenarios.ts';
import { describeClaim } from './describe-claim.ts';
import { falseVersion } from './false-claims.test-support.ts';
import { passed, playScenario } from '../../runtime/in-process/play-scenario.ts';

const GOLDEN = JSON.parse(readFileSync(new URL('../golden-hashes.json', import.meta.url), 'utf8')) as {
  engineVersion: number;
  traceHashes: Record<string, string>;
};
const RENEW = 'If the engine is meant to behave otherwise now: npm run goldens';

describe.each(builtInScenarios.map((scenario) => [scenario.name, scenario] as const))('%s', (name, scenario) => {
  test('satisfies every claim and matches the golden trace hash', () => {
    const run = playScenario(scenario);
    const broken = run.claims
      .filter(({ verdict }) => verdict?.holds !== true)
      .map(({ claim, verdict }) => `${describeClaim(claim).en} Found: ${verdict?.found.en}`);
    expect(broken).toEqual([]);
    expect(passed(run)).toBe(true);
    expect(run.traceHash, `the trace hash of ${name}. ${RENEW}`).toBe(GOLDEN.traceHashes[name]);
  });

  test('fails the false variant of every claim', () => {
    const opposites = scenario.claims.map(falseVersion).filter((claim): claim is Claim => claim !== null);
    expect(opposites.length).toBeGreaterThan(10);
    const run = playScenario({ ...scenario, claims: opposites });
    expect(
      run.claims.filter(({ verdict }) => verdict?.holds !== false).map(({ claim }) => describeClaim(claim).en),
    ).toEqual([]);
  });

  test('describes each claim in one complete sentence in both languages', () => {
    for (const claim of scenario.claims) {
      const { en, ko } = describeClaim(claim);
      expect(en).toMatch(/^(At|By|From|Up to) .*\.$/);
      expect(ko).toMatch(/^\d.*[.]$/);
      expect(en + ko).not.toMatch(/undefined|null|NaN|\[object|\([이은을과으]\)/);
    }
  });
});

test('has golden hashes for all built-in scenarios at this engine version', () => {
  expect(Object.keys(GOLDEN.traceHashes).toSorted()).toEqual(
    builtInScenarios.map((scenario) => scenario.name).toSorted(),
  );
  expect(GOLDEN.engineVersion).toBe(ENGINE_VERSION);
});
