import type { CheckerState } from '../engine/invariants/invariant.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { Command } from '../engine/world/command.ts';
import type { ClusterSpec } from '../engine/world/scenario.ts';
import type { World } from '../engine/world/world-state.ts';
import type { Player } from '../runtime/in-process/player.ts';
import { findOutputViolation, type ProcessingViolation } from '../scenario/claims/processor-output.ts';
import { STABLE_TOPIC } from './operator.ts';
import type { SwarmSettings } from './swarm-settings.ts';
import { exempt } from '../engine/invariants/exemptions.ts';

export const OUTPUT_TOPIC = 'invoices';
export const PROCESSOR_GROUP = 'invoicing';

export function isSwarmProcessor(host: string): boolean {
  return host.startsWith('processor-');
}

/** Returns two instances that copy the stable topic. Their transactional ids differ, so only the group fences them. */
export function swarmProcessors({ processors, groupProtocol }: SwarmSettings): Pick<ClusterSpec, 'processors'> {
  if (processors === undefined) return {};
  return {
    processors: ['processor-1', 'processor-2'].map((name) => ({
      name,
      config: {
        topic: STABLE_TOPIC,
        outputTopic: OUTPUT_TOPIC,
        group: PROCESSOR_GROUP,
        processingMs: 10,
        commitDelayMs: 300,
        consumerConfigs: { 'group.protocol': groupProtocol },
        producerConfigs: {
          'batch.size': '800',
          ...(processors === 'plain' ? {} : { 'transactional.id': name, 'transaction.timeout.ms': '30000' }),
        },
      },
    })),
  };
}

/** Returns the commands that stop the processors that a transaction timeout has fenced, so that they are restarted. */
export function stopFencedProcessors({ runners }: World): Command[] {
  return runners.flatMap(({ environment, state: { process } }) =>
    process.state?.kind === 'processor' && process.state.state.step === 'fenced'
      ? [{ type: 'stopProcess', machine: environment.spec.host }]
      : [],
  );
}

/** Exempts the processors if a fault has destroyed committed records, after which Kafka promises them nothing. */
export function exemptProcessors(checkerState: CheckerState): boolean {
  const { lostCommitted, lostTails, unclean } = checkerState;
  return exempt(checkerState, {
    'unclean-election': unclean.size > 0,
    'rewritten-epoch': lostTails.rewritten.size > 0,
    'lost-commits': lostCommitted.size > 0,
  });
}

/** Checks that the output lacks nothing and, with transactions, repeats nothing. */
export function wrongOutput({ world, checker }: Player, trace: readonly TraceRecord[]): ProcessingViolation | null {
  const [first] = world.scenario.cluster.processors ?? [];
  if (first === undefined) return null;
  const isTransactional = first.config.producerConfigs?.['transactional.id'] !== undefined;
  const violation = findOutputViolation(
    isTransactional ? 'processed-exactly-once' : 'processed-at-least-once',
    world,
    trace,
  );
  return violation === null || exemptProcessors(checker.checkerState) ? null : violation;
}
