import { replicaRows } from '../leading-replica.ts';
import type { PartitionView } from '../view.ts';
import { lastRise, lastWordOn } from './evidence.ts';
import { factStep, hostOfBroker, type Inquiry } from './inquiry.ts';
import { followerBehind, outsiders } from './isr-rules.ts';
import { leaderless, unheard } from './leader-rules.ts';
import { riseStory } from './record-story.ts';
import { waterFacts, waterOf } from './water-facts.ts';
import type { Explained, WaterFact, WhyStep } from './why-view.ts';

/** Explains what is holding the high watermark back, or what last advanced it. */
export function explainWater(inquiry: Inquiry, partition: PartitionView): Explained {
  const { key } = partition;
  return {
    subject: { type: 'waterStands', key, offset: waterOf(replicaRows(inquiry.view.brokers, key), partition) },
    steps: waterSteps(inquiry, partition),
  };
}

export function waterSteps(inquiry: Inquiry, partition: PartitionView): readonly WhyStep[] {
  return waterFacts(inquiry.view, partition).flatMap((fact) => stepsOf(inquiry, partition, fact));
}

function stepsOf(inquiry: Inquiry, partition: PartitionView, fact: WaterFact): readonly WhyStep[] {
  const { key, leader } = partition;
  const about = { host: leader === null ? null : hostOfBroker(inquiry, leader), key };
  switch (fact.type) {
    case 'justCreated':
    case 'noLeader':
    case 'electing':
    case 'leaderDown':
      return leaderless(inquiry, partition);
    case 'hearsLater':
    case 'logOffline':
      return unheard(inquiry, partition);
    case 'underMinIsr':
    case 'underAllReplicas':
      return [
        factStep(inquiry, fact, { ...about, by: lastWordOn(inquiry, partition) }),
        ...outsiders(inquiry, partition),
      ];
    case 'allHave': {
      const rise = lastRise(inquiry, partition);
      return [
        factStep(inquiry, fact, { ...about, by: rise }),
        ...(rise === null ? [] : riseStory(inquiry, partition, rise)),
      ];
    }
    case 'leastEnd':
      return [
        factStep(inquiry, fact, { ...about, by: lastRise(inquiry, partition) ?? lastWordOn(inquiry, partition) }),
      ];
    case 'notFetched':
    case 'fetchedUpTo':
      // Omit the lag limit for followers that are keeping up.
      return followerBehind(inquiry, partition, fact).filter((step) => step.fact.type !== 'staysWhile');
  }
}
