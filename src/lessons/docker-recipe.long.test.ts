import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { importTexts } from '../kafka-tools/import/import.test-support.ts';
import { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';
import { checkConnections } from '../simulation/connections/check-connections.ts';
import { compose, kraftNode } from '../testing/docker-questions/compose-files.ts';
import { solve } from './check-guided.ts';
import { kafkaInDocker } from './course/applications/kafka-in-docker.ts';
import type { Lesson } from './format/lesson.ts';
import { expressionsOf, firstStepOf, openLesson, recipeOf } from './open-lesson.ts';
import { resolveLesson } from './resolve-lesson.ts';

/** The same solution, with port 29092 on the host. */
const OTHER_PORT = JSON.parse(
  JSON.stringify(kafkaInDocker.solution)
    .replace('9092:29092', '29092:29092')
    .replaceAll('localhost:9092', 'localhost:29092'),
) as Lesson['solution'];

test.each([
  ['localhost:9092', kafkaInDocker.solution],
  ['localhost:29092', OTHER_PORT],
])('the recipe of a solution with %s works in a Compose file', (address, solution) => {
  const lesson = { ...kafkaInDocker, solution };
  const resolved = resolveLesson(lesson, lesson.run.seed);
  if (!resolved.ok) throw new Error(resolved.reason);
  const run = EvaluatedRun.start(resolved.value.scenario, lesson.run.seed, resolved.value.openedUs);
  solve(lesson, run);
  const open = openLesson(lesson, resolved.value);
  const recipe = recipeOf({ ...open, at: firstStepOf(open, 'after'), end: run.read(expressionsOf(lesson)) });
  const { ports, environment } = parse(recipe.join('\n')) as { ports: string[]; environment: Record<string, string> };
  const listeners = `${environment['KAFKA_LISTENERS']},CONTROLLER://:9093`;
  const node = kraftNode(
    { ...environment, KAFKA_LISTENERS: listeners, KAFKA_INTER_BROKER_LISTENER_NAME: undefined },
    { ports },
  );
  expect(checkConnections(importTexts(compose({ kafka: node })))?.connections).toMatchObject([
    { from: 'host', bootstrap: address, works: true },
    { from: 'container', bootstrap: 'kafka:9092', works: true },
  ]);
});
