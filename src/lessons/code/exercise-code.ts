import {
  completeSpec,
  hasConsumer,
  hasProducer,
  type ApplicationSpec,
} from '../../engine/client/application/application-spec.ts';
import { compileError, describeCompileError } from '../../engine/client/application/compile.ts';
import { javaNames } from '../../engine/client/application/java-listing.ts';
import type { Configs } from '../../engine/client/shared/client-configs.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { Code, CodeExercise, ConfigChoice } from '../format/code-exercise.ts';
import { fixedLines } from './edit-program.ts';

/** A lesson's run without the application, as `resolveLesson` returns it. */
export interface OpenedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly openedUs: InstantUs;
}

export function startingCode({ application }: CodeExercise): Code {
  return { program: application.program, configs: {} };
}

/** Returns the value that a config has in the learner's code, or an empty string if it is unset. */
export function configValue({ application }: CodeExercise, code: Code, { of, name }: ConfigChoice): string {
  return code.configs[name] ?? application[`${of}Configs`]?.[name] ?? '';
}

/** Returns the exercise's application with the learner's program and configs. */
export function applicationWith(exercise: CodeExercise, code: Code): ApplicationSpec {
  const { application, configs } = exercise;
  const configsOf = (of: ConfigChoice['of']): Configs => {
    const chosen = configs
      .filter((one) => one.of === of)
      .map((one) => [one.name, configValue(exercise, code, one)] as const);
    const all = { ...application[`${of}Configs`], ...Object.fromEntries(chosen) };
    return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ''));
  };
  return {
    ...application,
    program: code.program,
    consumerConfigs: configsOf('consumer'),
    producerConfigs: configsOf('producer'),
  };
}

/** Returns the configs of each of the program's clients, with the variable that holds them in the listing. */
export function propertiesOf(
  exercise: CodeExercise,
  code: Code,
): readonly { readonly variable: string; readonly configs: Configs }[] {
  const spec = completeSpec(applicationWith(exercise, code));
  const { consumerProps, producerProps } = javaNames(spec);
  const consumer = { variable: consumerProps, configs: { ...spec.consumerConfigs, 'group.id': spec.group } };
  const producer = { variable: producerProps, configs: spec.producerConfigs };
  return [...(hasConsumer(spec) ? [consumer] : []), ...(hasProducer(spec) ? [producer] : [])];
}

/** Returns why the Code panel could not have produced this code, or null. */
export function validateCode(
  exercise: CodeExercise,
  code: Code,
): { readonly path: string; readonly reason: string } | null {
  const error = compileError(code.program);
  if (error !== null) return { path: 'program', reason: `line ${error.line}: ${describeCompileError(error)}` };
  if (fixedLines(exercise, code.program).join() !== fixedLines(exercise, exercise.application.program).join())
    return { path: 'program', reason: 'adds, moves or removes a statement that the exercise does not offer' };
  const unknown = Object.entries(code.configs).find(
    ([name, value]) => !exercise.configs.some((one) => one.name === name && one.values.includes(value)),
  );
  return unknown === undefined ? null : { path: 'configs', reason: `the exercise does not offer ${unknown.join('=')}` };
}

/** Returns the machine of an instance. The second instance of `consumer-1` is `consumer-2`, and that of `app` is `app-2`. */
export function instanceName({ client }: CodeExercise, instance: 1 | 2): string {
  return instance === 1 ? client : `${client.replace(/-1$/, '')}-2`;
}

export function startCommand(exercise: CodeExercise, code: Code, instance: 1 | 2 = 1): Command {
  return { type: 'addApplication', name: instanceName(exercise, instance), config: applicationWith(exercise, code) };
}

/** Returns a lesson's run in which the learner's code starts at the opening. */
export function runWithCode<Run extends OpenedRun>(resolved: Run, exercise: CodeExercise, code: Code): Run {
  const start = { atMs: resolved.openedUs / 1000, command: startCommand(exercise, code) };
  const commands = [...resolved.scenario.commands, start].sort((a, b) => a.atMs - b.atMs);
  const scenario: Scenario = { ...resolved.scenario, commands };
  return { ...resolved, scenario };
}
