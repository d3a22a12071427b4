import type { Dictionary } from '../i18n/en.ts';
import type { LeaderDown, Situation } from './situation.ts';
import type { ModeStrings } from '../i18n/mode-strings.ts';

/** A headline and the line that explains it. */
export interface Report {
  readonly headline: string;
  readonly detail: string;
}

interface ReportContext {
  /** The preferred leader, if a preferred leader election would make it the leader. */
  readonly preferred: number | null;
  /** The times at which the user killed a process. */
  readonly userKillsUs: readonly number[];
}

type Strings = Dictionary['narrator']['situation'] & ModeStrings;

const SPECIAL_ELECTIONS = ['unclean', 'preferred', 'eligible', 'lastKnownLeader'] as const;

export function describeSituation(
  situation: Situation,
  { preferred, userKillsUs }: ReportContext,
  strings: Strings,
): Report {
  const offer = preferred === null ? null : strings.preferredDetail(preferred);
  switch (situation.kind) {
    case 'empty':
      return { headline: strings.empty, detail: '' };
    case 'lost': {
      const { key, recordCount, divergence } = situation;
      const detail =
        divergence === null
          ? strings.lostDetail(recordCount)
          : strings.diverged(divergence.brokerId, divergence.offset);
      return { headline: strings.lost(key, recordCount), detail };
    }
    case 'leaderDown':
      return describeLeaderDown(situation, userKillsUs, strings);
    case 'noQuorum':
      return {
        headline: strings.noQuorum,
        detail: strings.noQuorumDetail,
      };
    case 'diverged':
      return {
        headline: strings.diverged(situation.brokerId, situation.offset),
        detail: strings.divergedDetail(situation.key),
      };
    case 'waiting':
      return {
        headline: strings[situation.areDown ? 'waitingForDown' : 'waiting'](situation.brokerIds),
        detail: strings.waitingDetail,
      };
    case 'catchingUp':
      return { headline: strings.catchingUp(situation.brokerId), detail: strings.catchingUpDetail };
    case 'rejoined':
      return { headline: strings.rejoined(situation.brokerId), detail: offer ?? strings.rejoinedDetail };
    case 'elected': {
      const { strategy, hasLoss } = situation;
      const how = SPECIAL_ELECTIONS.find((one) => one === strategy) ?? 'fromIsr';
      const mayLose = how === 'unclean' || how === 'lastKnownLeader';
      const detail = [strings.electedDetail[how], ...(hasLoss || mayLose ? [] : [strings.nothingLost])].join(' ');
      return { headline: strings.elected(situation.key, situation.brokerId), detail };
    }
    case 'belowMinIsr':
      return {
        headline: strings.belowMinIsr(situation.key),
        detail: strings.belowMinIsrDetail(situation.inSync, situation.wanted),
      };
    case 'underReplicated':
      return {
        headline: strings.underReplicated(situation.key, situation.inSync, situation.wanted),
        detail: strings.underReplicatedDetail(situation.leader, situation.missing),
      };
    default:
      return {
        headline: strings.healthy(situation.key, situation.leader, situation.replicaCount),
        detail: offer ?? strings.healthyDetail,
      };
  }
}

function describeLeaderDown(
  { key, leader, candidates, downInSync, replicaCount, next }: LeaderDown,
  userKillsUs: readonly number[],
  strings: Strings,
): Report {
  const safe = strings.safeOn(candidates);
  const detail = {
    noQuorum: strings.noElection,
    noCandidate: [
      replicaCount === 1 ? strings.onlyReplica : strings.noCandidate,
      ...(downInSync.length === 0 ? [] : [strings.restart(downInSync)]),
    ].join(' '),
    election: `${strings.electing} ${safe}`,
    sessionExpiry: `${strings.awaitsExpiry(leader?.brokerId ?? -1)} ${safe}`,
  }[next];
  if (next === 'noCandidate' && downInSync.length > 1)
    return { headline: `${strings.areDown(downInSync)} ${strings.unavailable}`, detail };
  if (leader === null) return { headline: strings.noLeader(key), detail };
  const { brokerId, process, processSinceUs } = leader;
  const state = process === 'killed' || process === 'paused' || process === 'starting' ? process : 'down';
  const cause =
    strings.leaderIs[state === 'killed' && userKillsUs.includes(processSinceUs) ? 'killedByUser' : state](brokerId);
  return {
    headline: `${cause} ${next === 'election' || next === 'sessionExpiry' ? strings.untilElection : strings.unavailable}`,
    detail,
  };
}
