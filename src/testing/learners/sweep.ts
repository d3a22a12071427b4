import { parseArgs } from 'node:util';
import { playVisit, visitOf } from './learner.ts';
import { statementCounts } from './properties.ts';
import { describeFailure, shrinkVisit } from './shrink-visit.ts';

const { values, positionals } = parseArgs({ options: { 'no-shrink': { type: 'boolean' } }, allowPositionals: true });
const seeds = (positionals.length === 0 ? ['1..2000'] : positionals).flatMap((range) => {
  const [, first, last = first] = /^(\d+)(?:\.\.(\d+))?$/.exec(range) ?? [];
  if (!(Number(first) <= Number(last))) throw new Error(`Expected a seed or a range such as 1..100, but got ${range}.`);
  return Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => Number(first) + i);
});

let failedCount = 0;
for (const [i, seed] of seeds.entries()) {
  if (i > 0 && i % 100 === 0) console.log(`${i} of ${seeds.length} seeds played`);
  const failure = await playVisit(visitOf(seed));
  if (failure === null) continue;
  failedCount++;
  console.log(`Seed ${seed}: ${describeFailure(values['no-shrink'] === true ? failure : await shrinkVisit(failure))}`);
}
if (seeds.length >= 500)
  for (const [pattern, count] of statementCounts) if (count === 0) console.log(`Never seen: ${pattern.source}`);
const statementCount = [...statementCounts.values()].reduce((sum, count) => sum + count, 0);
console.log(`${statementCount} statements checked in ${Math.round(process.cpuUsage().user / 1e6)} s of CPU time`);
console.log(`${seeds.length - failedCount} passed, ${failedCount} failed`);
process.exitCode = failedCount === 0 ? 0 : 1;
