import { expect, test } from 'vitest';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { lessonJson } from '../../lessons/format/lesson-json.ts';
import { parseLessonText } from '../../lessons/parse-lesson.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { scenarioOfRun } from '../../scenario/links/exported-scenario.ts';
import { temporaryPath } from '../temporary-path.ts';
import results from './9c408ad2/scenarios.json';
import laterResults from './cb820da6/scenarios.json';
import { cli, LESSON_FILES, LINKS, pathOf, read, runOf, SCENARIOS } from './releases.ts';

test.each(SCENARIOS)('$path ends as it did, with the same hash on the same engine version', async (released) => {
  const { status, output } = await cli('run', pathOf(released.path));
  expect(status).toBe(released.exitStatus);
  if (released.engineVersion === ENGINE_VERSION) expect(output).toContain(released.traceHash);
});

test.each(LINKS)('the link $name of $release keeps its mode, commands and leader', ({ link, shows }) => {
  const run = runOf(link);
  const { violations, traceHash, world } = playScenario({
    ...scenarioOfRun(run),
    claims: [],
    untilMs: run.momentUs / 1000,
  });
  expect(violations).toEqual([]);
  expect(world.scenario.cluster.mode).toBe(shows.mode ?? 'zookeeper');
  expect(world.commands.map(({ command }) => command)).toEqual(
    expect.arrayContaining(run.commands.filter(({ atUs }) => atUs < run.momentUs).map(({ command }) => command)),
  );
  if (shows.partition !== null)
    expect(clusterImage(world).partitions.find(({ key }) => key === shows.partition)).toMatchObject({
      leader: shows.leader,
      leaderEpoch: shows.epoch,
      isr: shows.isr,
    });
  if (shows.engineVersion === ENGINE_VERSION) expect(traceHash).toBe(shows.traceHash);
});

test('the links of 9c408ad2 keep the texts that their authors wrote', () => {
  for (const { link, shows } of LINKS.filter(({ release }) => release === '9c408ad2'))
    for (const text of shows.texts) expect(JSON.stringify(runOf(link))).toContain(text);
});

test.each(LESSON_FILES)('%s is accepted unchanged, and its statements are true', async (name) => {
  const { $schema: _, ...lesson } = JSON.parse(read(name)) as Record<string, unknown>;
  const parsed = parseLessonText(read(name));
  // A teacher's file leaves out the defaults, and a translation that equals the original.
  expect(parsed.ok && (name.includes('/lessons/') ? lessonJson(parsed.lesson) : parsed.lesson)).toEqual(lesson);
  expect(await cli('lessons', '--check', pathOf(name), '--seeds', '1')).toMatchObject({ status: 0 });
});

test('the recording of 9c408ad2 replays with its clients, records and committed offset', async () => {
  const { log, clients, records, committedOffset } = results['recording.jsonl'];
  const disks = temporaryPath('disks');
  const { output } = await cli(
    'run',
    pathOf('9c408ad2/recording.jsonl'),
    '--disk-out',
    disks,
    '--describe-group',
    'billing',
    '--trace',
  );
  for (const client of clients) expect(output).toContain(client);
  expect(output).toMatch(new RegExp(`^billing +orders +0 +${committedOffset} `, 'm'));
  expect(await payloadsIn(`${disks}/${log}`)).toEqual(records);
});

test('the recording of cb820da6 replays with its duplicate record', async () => {
  const { log, clients, records } = laterResults['recording.jsonl'];
  const disks = temporaryPath('disks');
  const { output } = await cli('run', pathOf('cb820da6/recording.jsonl'), '--disk-out', disks, '--trace');
  for (const client of clients) expect(output).toContain(client);
  expect(await payloadsIn(`${disks}/${log}`)).toEqual(records);
});

test('a recording of kcat from engine version 41 replays', async () => {
  const { status, output } = await cli('run', pathOf('recordings/engine-41.jsonl'));
  expect(output).toContain('Group billing finished rebalancing: orders-0 is assigned to rdkafka.');
  expect(output).toContain('made by engine version 41');
  expect(status).toBe(0);
});

async function payloadsIn(partitionFolder: string) {
  const { output } = await cli('dump-log', `${partitionFolder}/00000000000000000000.log`, '--print-data-log');
  return output.match(/(?<=payload: ).*/g);
}
