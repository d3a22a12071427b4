import type { LeaderDown, Situation } from './situation.ts';
import type { NarrationStrings, ReportText } from './report.ts';
import type { Outage } from '../../diagnosis/diagnose.ts';
import { isQuorumBeyondRepair, type Repair } from '../../diagnosis/repair.ts';
import { isDown } from '../../leading-replica.ts';
import { hasQuorum, type View } from '../../view.ts';
import { brokerIdOf } from '../../../engine/metadata/hosts.ts';
import { controllerIdOf } from '../../narration/format.ts';

interface ReportContext {
  /** The preferred leader, if a preferred leader election would make it the leader. */
  readonly preferred: number | null;
  /** The times at which the user killed a process. */
  readonly userKillsUs: readonly number[];
  /** What to do or what to wait for, from `describeRepair`. It may be empty. */
  readonly advice: string;
}

type Strings = NarrationStrings['situation'];

const SPECIAL_ELECTIONS = ['unclean', 'preferred', 'eligible', 'lastKnownLeader'] as const;

export function describeSituation(
  situation: Situation,
  { preferred, userKillsUs, advice }: ReportContext,
  strings: Strings,
): ReportText {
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
      return describeLeaderDown(situation, { userKillsUs, advice }, strings);
    case 'rolledBack':
      return {
        headline: strings.rolledBack(situation.key, situation.end - situation.from),
        detail: strings.rolledBackDetail(situation.end, situation.from),
      };
    case 'notifying':
      return { headline: strings.chosen(situation.brokerId), detail: strings.notifying };
    case 'deleting':
      return {
        headline: strings.deleting(situation.topic),
        detail: situation.waitsFor.length === 0 ? strings.deletingDetail : strings.deletionWaits(situation.waitsFor),
      };
    case 'moving':
      return {
        headline: strings.moving(situation.key),
        detail: strings.underReplicatedDetail(situation.leader, situation.missing),
      };
    case 'noQuorum':
      return {
        headline: strings.noQuorum,
        detail: sentences(strings.noQuorumDetail, advice),
      };
    case 'diverged':
      return {
        headline: strings.diverged(situation.brokerId, situation.offset),
        detail: strings.divergedDetail(situation.key),
      };
    case 'waiting':
      return {
        headline: situation.isLeaderIsolated
          ? strings.leaderIsolated(situation.leader)
          : strings[situation.areDown ? 'waitingForDown' : 'waiting'](situation.brokerIds),
        detail:
          situation.isrBlockedBy === null
            ? strings[situation.isShrinkDelayed ? 'shrinkDelayed' : 'waitingDetail']
            : sentences(
                situation.isrBlockedBy === 'quorum' ? strings.noQuorum : strings.cutFromController(situation.leader),
                strings.isrFrozen,
                advice,
              ),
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
        detail: sentences(strings.belowMinIsrDetail(situation.inSync, situation.wanted), advice),
      };
    case 'underReplicated':
      return {
        headline: strings.underReplicated(situation.key, situation.inSync, situation.wanted),
        detail:
          situation.stopped === null
            ? strings.underReplicatedDetail(situation.leader, situation.missing)
            : strings.stoppedFetching(situation.stopped),
      };
    default:
      return {
        headline: strings.healthy(situation.key, situation.leader, situation.replicaCount),
        detail: offer ?? strings.healthyDetail,
      };
  }
}

function sentences(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}

function describeLeaderDown(
  situation: LeaderDown,
  { userKillsUs, advice }: Omit<ReportContext, 'preferred'>,
  strings: Strings,
): ReportText {
  const { key, leader, outage, safeOn, down } = situation;
  const headlineWith = (consequence: string): string =>
    leader === null
      ? strings.noLeader(key)
      : sentences(strings.leaderIs[leaderState(leader, outage, userKillsUs)](leader.brokerId), consequence);
  if (outage.awaits === 'preferredElection')
    return { headline: strings.noLeader(key), detail: strings.awaitsPreferred(outage.candidates) };
  if (outage.awaits === 'sessionExpiry' || outage.awaits === 'election') {
    const successor = strings.successors[outage.pool];
    const next =
      leader !== null && outage.awaits === 'sessionExpiry'
        ? strings.awaitsExpiry(leader.brokerId, successor)
        : strings.electing(successor);
    return {
      headline: headlineWith(strings.untilElection),
      detail: sentences(next, safeOn.length === 0 ? '' : strings.safeOn(safeOn)),
    };
  }
  return {
    headline:
      down.length > 1
        ? sentences(situation.areAllBrokersDown ? strings.allDown : strings.areDown(down), strings.unavailable)
        : headlineWith(strings.unavailable),
    detail: sentences(obstacleToElection(situation, strings), advice),
  };
}

function leaderState(
  { process, processSinceUs }: NonNullable<LeaderDown['leader']>,
  { cause }: Outage,
  userKillsUs: readonly number[],
): keyof Strings['leaderIs'] {
  if (cause === 'logOffline' || cause === 'notNotified') return cause;
  if (process === 'killed') return userKillsUs.includes(processSinceUs) ? 'killedByUser' : 'killed';
  return isDown({ process }) ? 'down' : process === 'paused' ? 'paused' : 'starting';
}

function obstacleToElection(situation: LeaderDown, strings: Strings): string {
  const { outage, replicaCount, haveAllCrashed, needsUncleanElection } = situation;
  if (outage.awaits === 'quorum') return strings.noElection;
  if (outage.awaits === 'delayedController') return strings.delayedController;
  if (outage.cutOffChoice !== null) return strings.choiceCutOff(outage.cutOffChoice);
  if (needsUncleanElection && outage.pool !== 'unclean') return strings.noneEligible;
  if (replicaCount === 1) return strings.onlyReplica;
  if (outage.pool === 'unclean') return strings.noReplica;
  return haveAllCrashed ? strings.allCrashed : strings.noCandidate;
}

/** Returns the sentence that tells the user what to do, or what the cluster is waiting for. */
export function describeRepair(repair: Repair | null, view: View, { repair: strings }: Strings): string {
  if (repair === null) return isQuorumBeyondRepair(view) && !hasQuorum(view.quorum) ? strings.beyondRepair : '';
  return sentences(describeSteps(repair, view, strings), repair.mayNeedElection ? strings.newDisk : '');
}

function describeSteps(repair: Repair, view: View, strings: Strings['repair']): string {
  const { servers } = view.run;
  const namesOf = (hosts: readonly string[]): string => {
    const others = hosts.filter((host) => brokerIdOf(servers, host) === null);
    return strings.machines(
      hosts.flatMap((host) => brokerIdOf(servers, host) ?? []),
      others.flatMap((host) => controllerIdOf(servers, host) ?? []),
      others.filter((host) => controllerIdOf(servers, host) === null),
    );
  };
  const paused = view.machines.filter(({ host, status }) => status === 'paused' && repair.stopping.includes(host));
  if (paused.length > 0) return strings.resumeShutdown(namesOf(paused.map(({ host }) => host)));
  if (repair.stopping.length > 0) return strings.awaitsShutdown(namesOf(repair.stopping));
  if (repair.steps.length > 0)
    return strings.advice(
      strings.goals[repair.goal],
      repair.steps.map(({ action, hosts }) => strings.actions[action](namesOf(hosts))),
    );
  if (!hasQuorum(view.quorum)) return strings.awaitsQuorum;
  return repair.goal === 'leader' ? strings.awaitsBrokers(repair.brokerIds) : '';
}
