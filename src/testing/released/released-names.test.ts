import { describe, expect, test } from 'vitest';
import manifest from '../../../package.json';
import { COMMANDS } from '../../engine/world/command.ts';
import { BUILT_IN_LESSONS } from '../../lessons/course/course.ts';
import { traceFieldsOf } from '../../projection/trace-fields.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { parseCommand } from '../../scenario/format/parse-command.ts';
import { FIELD_NAMES } from '../../scenario/links/readable-link.ts';
import latest from './9c408ad2/interfaces.json';
import first from './c74dcc64/interfaces.json';
import additions from './cb820da6/additions.json';
import laterAdditions from './f7a3ddf0/additions.json';
import { cli, runOf } from './releases.ts';

describe.each([
  ['c74dcc64', first],
  ['9c408ad2', latest],
])('release %s', (_, released) => {
  test('every command, scenario id and lesson id still exists', () => {
    expect(Object.keys(COMMANDS)).toEqual(expect.arrayContaining(released.commands));
    expect(builtInScenarios.map(({ name }) => name)).toEqual(expect.arrayContaining(released.scenarios));
    expect(BUILT_IN_LESSONS.map(({ id }) => id)).toEqual(expect.arrayContaining(released.lessons));
  });

  test('the help names every command of the command line, and each of its flags', async () => {
    const overview = await cli('--help');
    expect(overview.status).toBe(0);
    for (const [usage, flags] of Object.entries<string[]>(released.cli.commands)) {
      const [command = ''] = usage.split(' ');
      expect(overview.output).toContain(command);
      const { output } = command === '' ? overview : await cli(command, '--help');
      for (const flag of flags) expect(output.split(/[\s,]+/)).toContain(flag.split(' ')[0]);
    }
  });
});

test('every released npm script still exists', () => {
  expect(Object.keys(manifest.scripts)).toEqual(expect.arrayContaining(latest.npmScripts));
});

test('every released trace event still has its fields', () => {
  for (const [type, fields] of Object.entries(latest.traceEvents)) {
    expect(traceFieldsOf(type), type).not.toBeNull();
    expect(Object.keys(traceFieldsOf(type) ?? {}), type).toEqual(expect.arrayContaining(fields.match(/\w+/g) ?? []));
  }
});

test('links accept every released field and panel', () => {
  expect(FIELD_NAMES).toEqual(expect.arrayContaining(latest.url.fields));
  for (const panel of latest.url.panels)
    expect(JSON.stringify(runOf(`#/1/first-look?panel=${panel}`))).toContain(`"panel":"${panel}"`);
});

describe.each([additions, laterAdditions])('release $release', ({ commands, lessons, traceEvents }) => {
  test.each<object>(commands)('the command $type is accepted unchanged', (command) => {
    expect(parseCommand(command)).toEqual({ ok: true, value: command });
  });

  test('every lesson id and trace event still exists', () => {
    expect(BUILT_IN_LESSONS.map(({ id }) => id)).toEqual(expect.arrayContaining(lessons));
    expect(traceEvents.filter((type) => traceFieldsOf(type) === null)).toEqual([]);
  });
});

test('a link still chooses the stage and the group', () => {
  expect(runOf(additions.address).look).toMatchObject({ stage: 'partitions', group: 'billing' });
});
