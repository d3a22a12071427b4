import type { Command } from '../engine/world/command.ts';
import type { Servers } from '../engine/metadata/hosts.ts';
import type { ClusterSpec } from '../engine/world/scenario.ts';
import { controllerFirst, ordersTopic, steadyProducer, threeBrokers } from '../scenario/format/building-blocks.ts';
import { plainText } from '../projection/narration/sentence.ts';
import { formatFact } from '../projection/why/format-why.ts';
import type { WhyAnswer } from '../projection/why/why-view.ts';
import { createWhyRun, type WhyRun } from './why-run.ts';
import { servers } from './servers.ts';
import type { Language } from '../engine/kernel/language.ts';

/**
 * Plays a run with commands timed in seconds. Broker 3 is the controller and broker 1 the leader, unless `parts`
 * overrides that.
 */
export function playWhyRun(
  untilS: number,
  commands: readonly (readonly [number, Command])[],
  parts: Partial<ClusterSpec> = {},
): WhyRun {
  const cluster = threeBrokers({
    zookeeperServers: 1,
    brokers: controllerFirst(3, 1, 2),
    topics: [ordersTopic(1)],
    producers: [{ name: 'p', config: steadyProducer(2) }],
    consumers: [],
    ...parts,
  });
  const timed = commands.map(([atS, command]) => ({ atMs: atS * 1000, command }));
  const run = createWhyRun({
    format: 1,
    name: 'causes',
    title: { en: 'Causes', ko: '원인' },
    seed: 11,
    cluster,
    commands: timed,
    claims: [],
    untilMs: untilS * 1000,
  });
  run.playTo(untilS * 1000);
  return run;
}

/** A single-broker cluster whose records are so large that some are only in the page cache. */
export const SINGLE_REPLICA: Partial<ClusterSpec> = {
  brokers: [{ brokerId: 1 }],
  topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
  producers: [
    { name: 'p', config: { ...steadyProducer(1), configs: { acks: 'all', 'linger.ms': '0' }, valueBytes: 8000 } },
  ],
};

/** Plays a run in which that broker loses its unflushed records in a power cut, and no producer resends them. */
export function playPowerCut(untilS: number, parts: Partial<ClusterSpec> = {}): WhyRun {
  return playWhyRun(
    untilS,
    [
      [33, kill('p')],
      [35.5, powerOff('b1')],
      [37, start('b1')],
    ],
    { ...SINGLE_REPLICA, ...parts },
  );
}

/** Returns the producer `p`, sending two records per second with these configs. */
export function producerWith(configs: Readonly<Record<string, string>>): ClusterSpec['producers'] {
  return [{ name: 'p', config: { ...steadyProducer(2), configs } }];
}

export const ACKS_1 = { acks: '1', 'enable.idempotence': 'false' };

export const cut = (from: string, to: string): Command => ({ type: 'cutLink', from, to });
export const heal = (from: string, to: string): Command => ({ type: 'healLink', from, to });
export const kill = (machine: string): Command => ({ type: 'killProcess', machine });
export const stop = (machine: string): Command => ({ type: 'stopProcess', machine });
export const start = (machine: string): Command => ({ type: 'start', machine });
export const powerOff = (machine: string): Command => ({ type: 'powerOff', machine });

/** Returns the fact or event type of each step of an answer. */
export function stepTypes({ steps }: WhyAnswer): readonly string[] {
  return steps.map(({ fact }) => (fact.type === 'event' ? fact.event.type : fact.type));
}

/** Returns the sentences of an answer. */
export function sentencesOf(
  { steps }: WhyAnswer,
  language: Language = 'en',
  cluster: Servers = servers,
): readonly string[] {
  return steps.map(({ fact }) => plainText(formatFact(cluster, language, fact)).replaceAll('\u00a0', ' '));
}

/**
 * Returns the APIs of the messages that an answer links to. Throws if a linked event or message is not in the trace.
 */
export function linkedApis(run: WhyRun, { steps }: WhyAnswer): readonly string[] {
  for (const { fact, event, message } of steps)
    if (event === null || !run.hasStep(event) || (message !== null && !run.hasMessage(message.id)))
      throw new Error(`${JSON.stringify(fact)} leads nowhere.`);
  return steps.flatMap(({ message }) => message?.api ?? []);
}

/** Plays until broker 1 has flushed once, and has committed several more records that are only in its page cache. */
export function playUntilUnflushed(run: WhyRun): void {
  run.playUntil(() => {
    const { flushedOffset = 0, highWatermark = 0 } = run.view().brokers[0]?.replicas[0] ?? {};
    return flushedOffset > 0 && highWatermark > flushedOffset + 4;
  });
}
