import { playVisit } from '../learners/learner.ts';
import { VISITS, visitKindOf } from '../learners/visits.ts';
import type { SeedResult } from './seed-pool.ts';

process.on('message', (seed: number) => void play(seed).then((result) => process.send?.(result)));

async function play(seed: number): Promise<SeedResult> {
  const kind = visitKindOf(seed);
  const failure = await playVisit(VISITS[kind](seed));
  return {
    labels: [`visit ${kind}`],
    failure: failure && { kind: `expected that ${failure.property}`, detail: failure.detail },
  };
}
