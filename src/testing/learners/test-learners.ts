import { parseArgs } from 'node:util';
import { busiestMomentOf, keptPromises, playVisit } from './learner.ts';
import { statementCounts } from './properties.ts';
import { describeFailure, shrinkVisit } from './shrink-visit.ts';
import { VISIT_KINDS, visitKindOf, VISITS } from './visits.ts';
import { describeStory, type ShownHeadline } from './follow-story.ts';
import { menuTourOf, titleOf } from './menu-tour.ts';

const { values, positionals } = parseArgs({
  options: {
    links: { type: 'boolean' },
    'no-shrink': { type: 'boolean' },
    replicas: { type: 'boolean' },
    partitions: { type: 'boolean' },
    zones: { type: 'boolean' },
    share: { type: 'boolean' },
    cluster: { type: 'boolean' },
    record: { type: 'boolean' },
    disk: { type: 'boolean' },
    producer: { type: 'boolean' },
    controllers: { type: 'boolean' },
    load: { type: 'boolean' },
    faults: { type: 'boolean' },
    menus: { type: 'string' },
  },
  allowPositionals: true,
});
const seeds = (positionals.length === 0 ? ['1..2000'] : positionals).flatMap((range) => {
  const [, first, last = first] = /^(\d+)(?:\.\.(\d+))?$/.exec(range) ?? [];
  if (!(Number(first) <= Number(last))) throw new Error(`Expected a seed or a range such as 1..100, but got ${range}.`);
  return Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => Number(first) + i);
});

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

const drawVisit = VISITS[VISIT_KINDS.find((kind) => values[kind] === true) ?? 'replicas'];
if (values.links === true) {
  for (const seed of seeds) print(await busiestMomentOf(VISITS[visitKindOf(seed)](seed)));
  process.exit(0);
}
if (values.menus !== undefined) {
  const pattern = new RegExp(values.menus);
  const tour = [...(await menuTourOf('kraft')), ...(await menuTourOf('zookeeper'))];
  const visits = tour.filter((visit) => pattern.test(titleOf(visit)));
  let failures = 0;
  for (const visit of visits) {
    let stories: readonly (readonly ShownHeadline[])[] = [];
    const failure = await playVisit(visit, (learner) => (stories = learner.stories));
    print([titleOf(visit), ...stories.map(describeStory)].join('\n'));
    if (failure === null) continue;
    failures++;
    print(`Failed: ${failure.property}\n${failure.detail}`);
  }
  print(`${visits.length - failures} passed, ${failures} failed`);
  process.exit(failures === 0 ? 0 : 1);
}
let failedCount = 0;
for (const [i, seed] of seeds.entries()) {
  if (i > 0 && i % 100 === 0) print(`${i} of ${seeds.length} seeds played`);
  const failure = await playVisit(drawVisit(seed));
  if (failure === null) continue;
  failedCount++;
  print(`Seed ${seed}: ${describeFailure(values['no-shrink'] === true ? failure : await shrinkVisit(failure))}`);
}
if (seeds.length >= 500)
  for (const [pattern, count] of statementCounts) if (count === 0) print(`Never seen: ${pattern.source}`);
const statementCount = [...statementCounts.values()].reduce((sum, count) => sum + count, 0);
print(
  `${statementCount} statements and ${keptPromises.count} promises checked in ${Math.round(process.cpuUsage().user / 1e6)} s of CPU time`,
);
print(`${seeds.length - failedCount} passed, ${failedCount} failed`);
process.exitCode = failedCount === 0 ? 0 : 1;
