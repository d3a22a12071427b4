import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { ConfigDef } from '../../../engine/configs/config-def.ts';
import { findConfig } from '../../../engine/configs/config-tables.ts';
import { GROUP_CONFIGS } from '../../../engine/configs/group-configs.ts';
import { validateConfigValue } from '../../../engine/configs/validate-config-value.ts';
import { configsByRole } from '../../../kafka-tools/import/role-configs.ts';
import { shellOn, type TestShell } from '../../../kafka-tools/shell/shell.test-support.ts';
import { solve } from '../../../lessons/check-guided.ts';
import { BUILT_IN_LESSONS, COURSE } from '../../../lessons/course/course.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { CONFIG_OWNERS, type Production, type ProductionConfig } from '../../../lessons/format/production.ts';
import { isAllReached } from '../../../lessons/goals.ts';
import { inMode } from '../../../lessons/modes.ts';
import { lessonRun, playToOpening } from '../../../lessons/play-lesson.test-support.ts';

const ON_A_PATH = COURSE.flatMap(({ lessons }) => lessons);
const LESSONS = BUILT_IN_LESSONS.filter((lesson) => ON_A_PATH.includes(lesson) || lesson.production !== undefined);

const readText = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const JMX_NAMES = readText('../../goldens-kraft/metrics/names.txt').split(/[\s,=]/);
const FOUND_IN_JARS = JSON.parse(readText('found-in-jars.json')) as readonly string[];

/** Matches a name such as `retention.ms`, but not a method call or part of a longer name. */
const DOTTED_NAME = /(?<![\w.-])[a-z]+(?:\.[a-z]+)+(?![\w(]|\.\w)/g;
const FILE_OR_FEATURE = /\.(?:sh|properties|json|log)$|^(?:metadata|kraft|share)\.version$/;
/** Some of Kafka's tools print a failure and still exit with status 0. */
const FAILURE = /^Error|\bERROR\b|Exception/;

test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))(
  '%s: In production has Kafka’s names and defaults, and its commands succeed',
  async (_, lesson) => {
    const { production } = lesson;
    if (production === undefined) throw new Error('A lesson on a path needs `production`.');
    const { configs = [], metrics = [], logs = [], commands = [] } = production;

    expect.soft(configs.flatMap(configErrors)).toEqual([]);
    const ofServers = configs.filter(({ of }) => of === 'broker' || of === 'controller');
    for (const [name, listed] of Map.groupBy(ofServers, (config) => config.name))
      expect.soft(new Set(listed.map(({ of }) => of)), `where ${name} is set`).toEqual(rolesThatRead(name));
    expect.soft(unknownConfigsIn(production), 'unknown configs in the advice').toEqual([]);
    expect
      .soft(
        [...metrics.filter((name) => !JMX_NAMES.includes(name)), ...logs].filter((one) => !FOUND_IN_JARS.includes(one)),
        'not verified yet: run `npm run test:kafka -- --lessons --record`',
      )
      .toEqual([]);

    if (commands.length === 0) return;
    const shell = shellAfterSolution(inMode(lesson, 'kraft'));
    for (const command of commands) {
      const printed = await shell.run(`${command} && echo succeeded`);
      expect(printed.at(-1), [command, ...printed].join('\n')).toMatch(/succeeded$/);
      expect(printed.filter((line) => FAILURE.test(line))).toEqual([]);
    }
  },
);

function definitionOf({ of, name }: ProductionConfig): ConfigDef | undefined {
  if (of === 'group') return GROUP_CONFIGS.find((def) => def.name === name);
  return findConfig(of === 'controller' ? 'broker' : of, name, '4.4');
}

/** Returns the roles whose value of a server's config has an effect, if brokers and controllers are separate. */
function rolesThatRead(name: string): ReadonlySet<string | undefined> {
  const nodes = ['broker', 'controller'].map((role, id) => ({
    id,
    isListed: true,
    configs: { 'process.roles': role, [name]: role },
  }));
  const { configs, adminDefaults } = configsByRole(nodes, { mode: 'kraft', version: undefined }, () => {});
  return new Set([configs[name], adminDefaults[name] ?? configs[name]]);
}

function configErrors(config: ProductionConfig): readonly string[] {
  const def = definitionOf(config);
  if (def === undefined) return [`${config.name} is not a ${config.of} config`];
  // Kafka prints a default that is a class as `class org.apache…`, which is not how a config is written.
  const isDefaultRight = (config.default ?? '') === (def.defaultText ?? '').replaceAll('class ', '');
  return [
    isDefaultRight ? null : `the default of ${config.name} is ${def.defaultText}`,
    config.value === undefined ? null : validateConfigValue(def, config.value),
  ].filter((error) => error !== null);
}

function unknownConfigsIn({ en, ko }: Production): readonly string[] {
  return (`${en} ${ko}`.match(DOTTED_NAME) ?? []).filter(
    (name) => !FILE_OR_FEATURE.test(name) && CONFIG_OWNERS.every((of) => definitionOf({ of, name }) === undefined),
  );
}

/** Returns a shell on the lesson's cluster at the time when its solution has reached the goals. */
function shellAfterSolution(lesson: Lesson): TestShell {
  const player = playToOpening(lesson, lesson.run.seed);
  expect(isAllReached(solve(lesson, player))).toBe(true);
  const commands = player.shown.line.world.commands.map(({ atUs, command }) => ({ atMs: atUs / 1000, command }));
  return shellOn({ ...lessonRun(lesson).scenario, commands, openMs: player.nowUs / 1000 });
}
