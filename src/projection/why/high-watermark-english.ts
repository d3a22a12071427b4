import { say, span, type Span } from '../narration/sentence.ts';
import { pluralize } from '../narration/format.ts';
import type { HighWatermarkTemplates } from './templates.ts';

export function leader(brokerId: number): Span {
  return span('leader', `broker ${brokerId}`);
}

export function Leader(brokerId: number): Span {
  return span('leader', `Broker ${brokerId}`);
}

export function watermarkSpan(offset: number): Span {
  return span('water', offset);
}

export function isr(ids: readonly number[]): Span {
  return span('isr', `{${ids.join(', ')}}`);
}

export const highWatermarkEnglish: HighWatermarkTemplates = {
  waterStands: ({ key, offset }) => say`Why does the high watermark of ${key} stand at ${watermarkSpan(offset)}?`,
  facts: {
    leastEnd: (fact) =>
      say`The high watermark is the least log end that the leader knows of in the ISR ${isr(fact.isr)}: ${watermarkSpan(fact.offset)}.`,
    notFetched: (fact) =>
      say`Broker ${fact.brokerId} has not fetched from ${leader(fact.leader)} in epoch ${fact.leaderEpoch} yet.`,
    fetchedUpTo: (fact) =>
      say`Broker ${fact.brokerId} last asked for offset ${fact.offset}; the leader’s log ends at ${fact.logEndOffset}.`,
    allHave: (fact) =>
      fact.offset === 0
        ? say`Nothing has been written to it yet.`
        : say`Every in-sync replica has all that was written, up to ${watermarkSpan(fact.offset)}.`,
    underMinIsr: (fact) =>
      say`Only ${pluralize(fact.count, 'replica')} ${fact.count === 1 ? 'is' : 'are'} in sync, and min.insync.replicas asks for ${fact.minIsr}.`,
    underAllReplicas: (fact) =>
      say`Only ${fact.count} of ${fact.replicaCount} replicas ${fact.count === 1 ? 'is' : 'are'} in sync, and min.insync.replicas=${fact.minIsr} asks for all of them.`,
    leaderDown: (fact) => say`The cluster counts on ${leader(fact.leader)} to lead, and it says nothing.`,
    justCreated: () => say`It is just being created: the controller has yet to choose its first leader.`,
    hearsLater: (fact) =>
      say`${Leader(fact.leader)} is to lead in epoch ${fact.leaderEpoch}, and has not been told yet.`,
    logOffline: (fact) => say`${Leader(fact.leader)} is to lead, but its log is in a directory that has failed.`,
    electing: () => say`A member of the ISR is alive, and the controller has yet to elect it.`,
    noLeader: (fact) => say`Nobody in the ISR ${isr(fact.isr)} is alive, and only one of them may lead.`,
  },
};
