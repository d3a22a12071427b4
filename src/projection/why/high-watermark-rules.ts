import type { PartitionView } from '../view.ts';
import { lastHighWatermarkAdvance, lastLeaderOrIsrEvent } from './evidence.ts';
import { factStep, hostOfBroker, type ExplanationContext } from './explanation-context.ts';
import { followerBehind, outOfSyncReplicaSteps } from './isr-rules.ts';
import { leaderlessSteps, uninformedLeaderSteps } from './leader-rules.ts';
import { highWatermarkAdvanceChain } from './record-causes.ts';
import { highWatermarkFacts } from './high-watermark-facts.ts';
import type { Explanation, HighWatermarkFact, WhyStep } from './why-view.ts';
import { highWatermarkOf } from '../committed.ts';

/** Explains what is holding the high watermark back, or what last advanced it. */
export function explainHighWatermark(context: ExplanationContext, partition: PartitionView): Explanation {
  const { key } = partition;
  return {
    subject: {
      type: 'highWatermarkAt',
      key,
      offset: highWatermarkOf(context.view, key),
    },
    steps: highWatermarkSteps(context, partition),
  };
}

export function highWatermarkSteps(context: ExplanationContext, partition: PartitionView): readonly WhyStep[] {
  return highWatermarkFacts(context.view, partition).flatMap((fact) => stepsOf(context, partition, fact));
}

function stepsOf(context: ExplanationContext, partition: PartitionView, fact: HighWatermarkFact): readonly WhyStep[] {
  const { key, leader } = partition;
  const about = { host: leader === null ? null : hostOfBroker(context, leader), key };
  switch (fact.type) {
    case 'justCreated':
    case 'noLeader':
    case 'emptyIsr':
    case 'electing':
    case 'beingDeleted':
    case 'leaderDown':
      return leaderlessSteps(context, partition);
    case 'leaderNotNotified':
    case 'logOffline':
      return uninformedLeaderSteps(context, partition);
    case 'underMinIsr':
    case 'underAllReplicas':
      return [
        factStep(context, fact, { ...about, by: lastLeaderOrIsrEvent(context, partition) }),
        ...outOfSyncReplicaSteps(context, partition),
      ];
    case 'allCaughtUp': {
      const rise = lastHighWatermarkAdvance(context, partition);
      return [
        factStep(context, fact, { ...about, by: rise }),
        ...(rise === null ? [] : highWatermarkAdvanceChain(context, partition, rise)),
      ];
    }
    case 'committedEarlier':
    case 'lowestLogEnd':
      return [
        factStep(context, fact, {
          ...about,
          by: lastHighWatermarkAdvance(context, partition) ?? lastLeaderOrIsrEvent(context, partition),
        }),
      ];
    case 'notFetched':
    case 'fetchedUpTo':
      // Omit the lag limit for followers that are keeping up.
      return followerBehind(context, partition, fact).filter((step) => step.fact.type !== 'lagLimit');
  }
}
