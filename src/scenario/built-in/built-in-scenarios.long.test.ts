import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Claim } from '../../engine/world/claim.ts';
import { ENGINE_VERSION } from '../engine-version.ts';
import { builtInScenarios } from './built-in-scenarios.ts';
import { describeClaim } from '../claims/describe-claim.ts';
import { falseVersion } from '../claims/false-claims.test-support.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { resolveCues } from '../../runtime/cues/resolve-cues.ts';
import { variantsOf } from './built-in.ts';

const GOLDEN = JSON.parse(readFileSync(new URL('../golden-hashes.json', import.meta.url), 'utf8')) as {
  engineVersion: number;
  traceHashes: Record<string, string>;
};
const RENEW = 'After an intended change, run: npm run update';

const VARIANTS = builtInScenarios.flatMap(variantsOf);

describe.each(VARIANTS)('$key', ({ key, source, scenario }) => {
  test('has each command, caption and claim at the event that it names', () => {
    expect(resolveCues(source), RENEW).toEqual({ ok: true, value: scenario });
  });

  test('satisfies every claim, fails its false version, and matches the golden trace hash', () => {
    const opposites = scenario.claims.map(falseVersion).filter((claim): claim is Claim => claim !== null);
    expect(opposites.length).toBeGreaterThan(3);
    const run = playScenario({ ...scenario, claims: [...scenario.claims, ...opposites] });
    const wrong = run.claims
      .filter(({ claim, verdict }) => verdict?.holds !== scenario.claims.includes(claim))
      .map(({ claim, verdict }) => `${describeClaim(claim).en} Found: ${verdict?.found.en}`);
    expect([...wrong, ...run.violations, ...run.unexpected]).toEqual([]);
    expect(run.traceHash, RENEW).toBe(GOLDEN.traceHashes[key]);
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
  expect(Object.keys(GOLDEN.traceHashes).toSorted()).toEqual(VARIANTS.map(({ key }) => key).toSorted());
  expect(GOLDEN.engineVersion).toBe(ENGINE_VERSION);
});
