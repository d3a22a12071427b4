import { say, span, type Span } from '../narration/sentence.ts';
import type { HighWatermarkTemplates } from './templates.ts';
import { pluralize } from '../words-en.ts';
import { leader } from '../narration/narration-en.ts';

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
  highWatermarkAt: ({ key, offset }) => say`Why is the high watermark of ${key} at ${watermarkSpan(offset)}?`,
  facts: {
    committedEarlier: (fact) =>
      say`Records below ${watermarkSpan(fact.offset)} were committed before the election. ${Leader(fact.leader)} has confirmed only ${fact.own} so far, and serves reads up to there.`,
    lowestLogEnd: (fact) =>
      say`The high watermark is the lowest log end offset in the ISR ${isr(fact.isr)}, as known to the leader: ${watermarkSpan(fact.offset)}.`,
    notFetched: (fact) =>
      say`Broker ${fact.brokerId} has not fetched from ${leader(fact.leader)} in leader epoch ${fact.leaderEpoch} yet.`,
    fetchedUpTo: (fact) =>
      say`Broker ${fact.brokerId} last fetched from offset ${fact.offset}; the leader’s log end offset is ${fact.logEndOffset}.`,
    allCaughtUp: (fact) =>
      fact.offset === 0
        ? say`No records have been written yet.`
        : say`All in-sync replicas are caught up to offset ${watermarkSpan(fact.offset)}.`,
    underMinIsr: (fact) =>
      say`Only ${pluralize(fact.count, 'replica')} ${fact.count === 1 ? 'is' : 'are'} in sync, but min.insync.replicas requires ${fact.minIsr}.`,
    underAllReplicas: (fact) =>
      say`Only ${fact.count} of ${fact.replicaCount} replicas ${fact.count === 1 ? 'is' : 'are'} in sync, but min.insync.replicas=${fact.minIsr} requires all of them.`,
    leaderDown: (fact) => say`The leader is still ${leader(fact.leader)}, but it is not responding.`,
    justCreated: () => say`The partition is being created, and the controller has not elected its first leader yet.`,
    leaderNotNotified: (fact) =>
      say`${Leader(fact.leader)} was elected in leader epoch ${fact.leaderEpoch}, but has not been notified yet.`,
    logOffline: (fact) => say`${Leader(fact.leader)} is the leader, but its log directory has failed.`,
    beingDeleted: () => say`The topic is being deleted, so the controller elects no leader for it.`,
    electing: () => say`An eligible replica is running, but the controller has not elected it yet.`,
    emptyIsr: ({ elr, lastKnownElr }) =>
      elr.length > 0
        ? say`The ISR is empty, and every eligible leader replica (ELR) ${isr(elr)} is fenced. One that did not crash can return and lead.`
        : say`The ISR and the ELR are empty, so the controller waits for the last known leader ${isr(lastKnownElr)}.`,
    noLeader: (fact) =>
      say`Every replica in the ISR ${isr(fact.isr)} is unavailable, and only an in-sync replica is sure to have every committed record.`,
  },
};
