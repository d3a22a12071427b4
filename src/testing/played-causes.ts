import type { Command } from '../engine/world/command.ts';
import type { ClusterSpec } from '../engine/world/scenario.ts';
import { controllerFirst, ordersTopic, steadyProducer, threeBrokers } from '../playground/scenarios/building-blocks.ts';
import { plainText, type Language } from '../projection/narration/sentence.ts';
import { tellFact } from '../projection/why/tell-why.ts';
import type { WhyAnswer } from '../projection/why/why-view.ts';
import { askedRun, type AskedRun } from './asked-run.ts';

/** Broker 3 is the controller and broker 1 leads, unless `parts` say otherwise; commands by their second. */
export function played(untilS: number, commands: readonly (readonly [number, Command])[], parts: Partial<ClusterSpec> = {}): AskedRun {
  const cluster = threeBrokers({
    zookeeperServers: 1,
    brokers: controllerFirst(3, 1, 2),
    topics: [ordersTopic(1)],
    producers: [{ name: 'p', config: steadyProducer(2) }],
    consumers: [],
    ...parts,
  });
  const timed = commands.map(([atS, command]) => ({ atMs: atS * 1000, command }));
  const run = askedRun({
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

/** The sentences of an answer. */
export function told({ steps }: WhyAnswer, language: Language = 'en'): readonly string[] {
  return steps.map(({ fact }) => plainText(tellFact(language, fact)).replaceAll('\u00a0', ' '));
}
