import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import interfaces from './c74dcc64/interfaces.json';
import released from './c74dcc64/links.json';
import scenarios from './c74dcc64/scenarios.json';
import { runCli } from '../../cli/cli.ts';
import { COMMANDS } from '../../engine/world/command.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { ALL_LESSONS } from '../../lessons/course/course.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { scenarioOfRun } from '../../scenario/links/exported-scenario.ts';
import { decodeLessonLink } from '../../lessons/lesson-link.ts';
import { parseLessonText } from '../../lessons/parse-lesson.ts';

/** Everything that a release offered or stored must keep working. The files beside this test never change. */
const pathOf = (name: string): string => fileURLToPath(new URL(`./c74dcc64/${name}`, import.meta.url));

async function cli(...words: string[]) {
  const lines: string[] = [];
  const status = await runCli(words, { out: (line) => lines.push(line), err: (line) => lines.push(line) });
  return { status, output: lines.join('\n') };
}

describe('release c74dcc64', () => {
  test('every command, scenario id and lesson id still exists', () => {
    expect(Object.keys(COMMANDS)).toEqual(expect.arrayContaining(interfaces.commands));
    expect(builtInScenarios.map(({ name }) => name)).toEqual(expect.arrayContaining(interfaces.scenarios));
    expect(ALL_LESSONS.map(({ id }) => id)).toEqual(expect.arrayContaining(interfaces.lessons));
  });

  test.each(Object.entries(scenarios))(
    '%s plays to its end, with the same hash on the same engine version',
    async (name, was) => {
      const { status, output } = await cli('run', pathOf(name));
      expect(status).toBe(was.exitStatus);
      if (was.engineVersion === ENGINE_VERSION) expect(output).toContain(was.traceHash);
    },
  );

  const isLesson = ({ link }: { link: string }): boolean => link.startsWith('#/1/lesson/');

  test.each(released.links.filter((one) => !isLesson(one)))('the link $name replays', ({ link, shows }) => {
    const decoded = decodeLink(link);
    if (!decoded.ok) throw new Error(decoded.reason);
    const { violations, traceHash } = playScenario({
      ...scenarioOfRun(decoded.run),
      untilMs: decoded.run.momentUs / 1000,
    });
    expect(violations).toEqual([]);
    if (shows.engineVersion === ENGINE_VERSION) expect(traceHash).toBe(shows.traceHash);
  });

  test.each(released.links.filter(isLesson))('the lesson link $name opens', ({ link }) => {
    expect(decodeLessonLink(link)).toMatchObject({ ok: true });
  });

  test('the lesson file is accepted unchanged, and its statements are true', async () => {
    const source = readFileSync(pathOf('lesson.json'), 'utf8');
    const { $schema: _, ...lesson } = JSON.parse(source) as Record<string, unknown>;
    expect(parseLessonText(source)).toEqual({ ok: true, lesson });
    expect((await cli('lessons', '--check', pathOf('lesson.json'), '--seeds', '1')).status).toBe(0);
  });
});

test('a recording of kcat from engine version 41 replays, with the same hash on that version', async () => {
  const { status, output } = await cli('run', fileURLToPath(new URL('./recordings/engine-41.jsonl', import.meta.url)));
  expect(output).toContain('Group billing finished rebalancing: orders-0 is assigned to rdkafka.');
  expect(output).toMatch(/The trace hash matches the recording|made by engine version 41/);
  expect(status).toBe(0);
});
