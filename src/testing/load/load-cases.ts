import { readFileSync } from 'node:fs';
import { idleScenario } from '../../conformance/idle-scenario.ts';
import { required } from '../../engine/kernel/assert.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';

type Configs = Readonly<Record<string, string>>;

export interface Rates {
  readonly acknowledgedPerSecond: number;
  /** The rate of each consumer group. */
  readonly consumedPerSecond: readonly number[];
}

/** The ISR of each partition, from a second after the start of the load. */
export interface IsrSample {
  readonly fromSecond: number;
  readonly isr: readonly (readonly number[])[];
}

/** A case of `goldens-load/cases.json`, as far as the tests read it. */
export interface LoadCase {
  readonly name: string;
  readonly networkBytesPerSecond: number;
  readonly assignment: readonly (readonly number[])[];
  readonly topicConfigs: Configs;
  readonly producerConfigs: Configs;
  readonly consumerConfigs?: Configs;
  /** The records per second that the producer offers, or -1 for as many as it can. */
  readonly throughput: number;
  readonly groups: number;
  readonly warmUpSeconds: number;
  readonly seconds: number;
  readonly stoppedBroker?: number;
  readonly producerByteRate?: number;
  /** The rate that fills the busiest side of a card. */
  readonly formulaPerSecond: number;
  readonly measured?: Rates & { readonly isr?: readonly IsrSample[] };
  readonly lowerBoundsPerSecond?: readonly number[];
  readonly withCardsOf100000?: Rates;
}

interface Recording {
  readonly brokers: readonly number[];
  readonly brokerConfigs: Configs;
  readonly record: { readonly valueBytes: number };
  readonly cases: readonly LoadCase[];
}

const RECORDING = JSON.parse(readFileSync(new URL('../goldens-load/cases.json', import.meta.url), 'utf8')) as Recording;

/** The recorded cases. One that was repeated with slower cards is followed by that repeat. */
export const LOAD_CASES: readonly LoadCase[] = RECORDING.cases.flatMap(({ withCardsOf100000, ...recorded }) => {
  if (withCardsOf100000 === undefined) return [recorded];
  const { lowerBoundsPerSecond: _ofFasterCards, ...setup } = recorded;
  const name = `${recorded.name}-slow-cards`;
  const networkBytesPerSecond = 100_000;
  const formulaPerSecond = (recorded.formulaPerSecond * networkBytesPerSecond) / recorded.networkBytesPerSecond;
  return [recorded, { ...setup, name, networkBytesPerSecond, formulaPerSecond, measured: withCardsOf100000 }];
});

export function loadCaseNamed(name: string): LoadCase {
  return required(
    LOAD_CASES.find((each) => each.name === name),
    `the load case ${name}`,
  );
}

/** Returns the rate that Kafka acknowledged, or the best of its runs if those are only lower bounds. */
export function expectedRate({ measured, lowerBoundsPerSecond = [] }: LoadCase): number {
  return measured?.acknowledgedPerSecond ?? Math.max(...lowerBoundsPerSecond);
}

export const LOAD_TOPIC = 'load';
export const LOAD_PRODUCER = 'producer';
/** By this time the topic exists, a case's broker has stopped, and the groups have their partitions. */
export const LOAD_START_MS = 20_000;
const PREPARATION_MS = 10_000;

export function consumerNamesOf({ groups }: LoadCase): readonly string[] {
  return Array.from({ length: groups }, (_, i) => `group-${i + 1}`);
}

/** Returns a case's cluster with its topic and groups, but without a producer. */
export function unloadedScenarioOf(loadCase: LoadCase): Scenario {
  const { name, assignment, networkBytesPerSecond, stoppedBroker, producerByteRate } = loadCase;
  const scenario = idleScenario(name, {
    mode: 'kraft',
    brokers: RECORDING.brokers.map((brokerId) => ({ brokerId })),
    brokerConfigs: RECORDING.brokerConfigs,
    hardware: { networkBytesPerSecond },
    topics: [
      {
        topic: LOAD_TOPIC,
        partitionCount: assignment.length,
        replicationFactor: assignment[0]?.length ?? 0,
        configs: loadCase.topicConfigs,
        assignment: Object.fromEntries(assignment.entries()),
      },
    ],
    consumers: consumerNamesOf(loadCase).map((group) => ({
      name: group,
      config: { topic: LOAD_TOPIC, group, configs: loadCase.consumerConfigs ?? {} },
    })),
  });
  const preparations: Command[] = [];
  if (stoppedBroker !== undefined) preparations.push({ type: 'stopProcess', machine: `b${stoppedBroker}` });
  if (producerByteRate !== undefined) {
    const clientId = required(loadCase.producerConfigs['client.id'], 'the client id of a quota');
    preparations.push({ type: 'alterClientQuotas', clientId, producerByteRate });
  }
  const commands = preparations.map((command) => ({ atMs: PREPARATION_MS, command }));
  return { ...scenario, commands, untilMs: LOAD_START_MS };
}

/** Returns the scenario that repeats a case. An unlimited producer offers the highest rate that a workload may have. */
export function scenarioOf(loadCase: LoadCase): Scenario {
  const { producerConfigs: configs, throughput, warmUpSeconds, seconds } = loadCase;
  const unloaded = unloadedScenarioOf(loadCase);
  const { valueBytes } = RECORDING.record;
  const config = { configs, topic: LOAD_TOPIC, recordsPerSecond: 0, keyCount: 0, valueBytes, randomPadding: true };
  const workload = { recordsPerSecond: throughput < 0 ? LIMITS.recordsPerSecond : throughput };
  return {
    ...unloaded,
    cluster: { ...unloaded.cluster, producers: [{ name: LOAD_PRODUCER, config }] },
    commands: [
      ...unloaded.commands,
      { atMs: LOAD_START_MS, command: { type: 'alterProducer', client: LOAD_PRODUCER, workload } },
    ],
    untilMs: LOAD_START_MS + (warmUpSeconds + seconds) * 1000,
  };
}
