import {
  type Counterexample,
  engineBugIn,
  type RunCheckpoint,
  newGuaranteeRun,
  checkpointRun,
  scenarioOfViolation,
} from './counterexample.ts';
import { type Shrinking, firstFailing, removeParts, roundTimes, type Replay } from './shrink-scenario.ts';
import { sessionTimeoutMs } from './fault-schedule.ts';
import { findViolation, type GuaranteeViolation } from '../scenario/claims/guarantees.ts';
import type { Scenario, TimedCommand } from '../engine/world/scenario.ts';
import { parseGeneratedValue } from '../engine/client/producer/workload.ts';
import { runnerOf } from '../engine/world/world-state.ts';
import type { Command } from '../engine/world/command.ts';
import { durabilitySettingsOf } from './search-scenario.ts';

const CHECK_EVERY_MS = 1000;
const POLL_MS = 50;

/**
 * Removes commands, machines and records and rounds times, for as long as the same guarantee is violated. An engine bug
 * is never shrunk to a violation that the settings allow.
 */
export function* shrink(original: Counterexample): Shrinking<Counterexample> {
  const replay = replayOf(original);
  let best = yield* firstFailing(original, [original.scenario], replay);
  best = yield* removeParts(best, replay);
  const fewerRecords = yield* firstFailing(best, withFewerRecords(best), replay);
  best = yield* roundTimes(fewerRecords, replay);
  return { ...best, engineBug: engineBugIn(best.scenario) };
}

interface Booted {
  readonly setUp: string;
  readonly checkpoint: RunCheckpoint;
  readonly settings: ReadonlyMap<string, string>;
}

/** Returns the function that replays candidates. It boots a cluster again only if its set-up has changed. */
function replayOf({ scenario: original, violation: { guarantee }, engineBug }: Counterexample): Replay<Counterexample> {
  const openMs = original.openMs ?? 0;
  const setUpOf = ({ cluster, commands }: Scenario): string =>
    JSON.stringify([cluster, commands.filter(({ atMs }) => atMs <= openMs)]);
  const boot = (scenario: Scenario): Booted => {
    const run = newGuaranteeRun(scenario);
    run.advance(openMs);
    return { setUp: setUpOf(scenario), checkpoint: checkpointRun(run), settings: durabilitySettingsOf(run.world) };
  };
  let booted = boot(original);
  const { settings } = booted;
  return (candidate) => {
    if (!keepsSettings(candidate, original)) return null;
    if (booted.setUp !== setUpOf(candidate)) booted = boot(candidate);
    // With fewer brokers, for example, a command that creates or reassigns a topic may fail.
    if ([...booted.settings].some(([topic, combination]) => settings.get(topic) !== combination)) return null;
    const commands = candidate.commands.filter(({ atMs }) => atMs > openMs);
    const run = newGuaranteeRun({ ...candidate, commands }, booted.checkpoint);
    const firstStep = run.world.commands.length;
    // Without the commands that were removed, the violation may take longer to show.
    const endMs = Math.min(original.untilMs + CHECK_EVERY_MS, candidate.untilMs + 2 * sessionTimeoutMs(run.world));
    for (let atMs = openMs + CHECK_EVERY_MS; atMs <= endMs; atMs += CHECK_EVERY_MS) {
      run.advance(atMs);
      const violation = findViolation(guarantee, run);
      if (violation === null) continue;
      if (sendsOtherRecords(candidate, violation) && !sendsOtherRecords(original, violation)) return null;
      const scenario = scenarioOfViolation(run.world, violation);
      return engineBug !== null && engineBugIn(scenario) === null
        ? null
        : { scenario, violation, engineBug, firstStep };
    }
    return null;
  };
}

/** Steps that send one record would mislead if the violation is about another. */
function sendsOtherRecords({ commands }: Scenario, violation: GuaranteeViolation): boolean {
  const values = commands.flatMap(({ command }) => (command.type === 'produce' ? [command.value] : []));
  return values.length > 0 && !('outcome' in violation) && !values.includes(violation.value);
}

const SETTING_COMMANDS: ReadonlySet<Command['type']> = new Set([
  'alterProducer',
  'alterConsumer',
  'alterConfig',
  'createTopic',
  'alterPartitionReassignments',
  'updateFeatures',
] as const);

/** Returns whether a candidate has every command that sets up the cluster, or a producer or topic that remains in it. */
function keepsSettings(candidate: Scenario, original: Scenario): boolean {
  const kept = JSON.stringify([candidate.cluster, candidate.commands]);
  return original.commands.every(({ command }) => {
    if (!SETTING_COMMANDS.has(command.type)) return true;
    const subject = 'client' in command ? command.client : 'topic' in command ? command.topic : undefined;
    return kept.includes(JSON.stringify(command)) || (subject !== undefined && !kept.includes(JSON.stringify(subject)));
  });
}

/**
 * Returns scenarios in which the producer of the violation sends less: only the records involved, as commands of their
 * own, or else nothing after them.
 */
function* withFewerRecords({ scenario, violation, firstStep }: Counterexample): Generator<Scenario> {
  if ('outcome' in violation) return;
  const { topic, partition } = violation;
  const producer = scenario.cluster.producers.find(({ name, config }) =>
    violation.client === undefined ? config.topic === topic : name === violation.client,
  );
  const involved = [...new Set([violation.value, violation.otherValue ?? null])].flatMap((value) => {
    const number = value === null ? undefined : parseGeneratedValue(value)?.number;
    return number === undefined ? [] : [{ value, number }];
  });
  if (producer === undefined || producer.config.transaction !== undefined || involved.length === 0) return;
  const limitedTo = (recordCount: number): Scenario => {
    const producers = scenario.cluster.producers.map((one) =>
      one === producer ? { ...one, config: { ...one.config, recordCount } } : one,
    );
    return { ...scenario, cluster: { ...scenario.cluster, producers } };
  };
  const times = sendTimesOf(scenario, producer.name);
  const sends = involved.map(({ value, number }): TimedCommand => ({
    atMs: times[number] ?? 0,
    command: { type: 'produce', client: producer.name, topic, partition, key: null, value },
  }));
  const first = Math.min(...involved.map(({ number }) => number));
  const firstStepMs = scenario.commands[firstStep]?.atMs ?? 0;
  const countBeforeSteps = times.filter((atMs) => atMs < firstStepMs).length;
  const commands = [...scenario.commands, ...sends].sort((a, b) => a.atMs - b.atMs);
  if (sends.every(({ atMs }) => atMs > (scenario.openMs ?? 0)))
    for (const count of new Set([3, countBeforeSteps].map((most) => Math.min(first, most))))
      yield { ...limitedTo(count), commands };
  yield limitedTo(1 + Math.max(...involved.map(({ number }) => number)));
}

/** Replays a scenario, and returns roughly when a producer generates each of its records. */
function sendTimesOf(scenario: Scenario, client: string): readonly number[] {
  const run = newGuaranteeRun(scenario);
  const times: number[] = [];
  for (let atMs = 0; atMs < scenario.untilMs; atMs += POLL_MS) {
    run.advance(atMs + POLL_MS);
    const process = runnerOf(run.world, client)?.state.process.state;
    while (process?.kind === 'producer' && times.length < process.state.generated) times.push(atMs);
  }
  return times;
}
