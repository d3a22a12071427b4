import { isDown } from '../../projection/leading-replica.ts';
import { cannotFetch, isFetching } from '../../projection/quorum/raft-status.ts';
import { grantedCountOf, majorityOf, WON_US, type RaftView } from '../../projection/quorum/raft-view.ts';
import { workingPartitionsOf } from '../../projection/quorum/working-partitions.ts';
import type { ReportSubject } from '../../projection/story/narration/report-subject.ts';
import { canElectQuorumLeader } from '../../projection/story/narration/server-progress.ts';
import { canVote, hasQuorum, voterCountOf, type View } from '../../projection/view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { machineName } from '../menus/menu-entries.ts';
import { recordTitle } from '../stage/controllers/raft/record-title.ts';
import type { CloseUpReport } from './close-up-report.ts';
import { controlEvent, controlState, controlStep, quorumOutage } from './control-plane-reports.ts';

/** A commit has the headline for this long. So has a truncation or a snapshot, and then as long again unless more happens. */
const SHOWN_US = 4_000_000;

interface Context {
  readonly view: View;
  readonly raft: RaftView;
  readonly strings: PanelDictionary;
  readonly texts: PanelDictionary['controllersReports']['raft'];
  readonly voterCount: number;
}

/** Returns what is true of the KRaft controllers, the most important first. */
export function raftReports(view: View, raft: RaftView, strings: PanelDictionary): readonly CloseUpReport[] {
  const context = {
    view,
    raft,
    strings,
    texts: strings.controllersReports.raft,
    voterCount: voterCountOf(view.quorum),
  };
  const repairs = repairReports(context);
  const actionUs = view.commands.action?.atUs ?? 0;
  // What follows from a repair, such as a controller's registration, would otherwise replace it before it can be read.
  const rankOf = (report: CloseUpReport): number =>
    repairs.includes(report) && report.atUs >= actionUs && view.nowUs < report.atUs + SHOWN_US
      ? report.atUs + SHOWN_US
      : report.atUs;
  const latestFirst = [...repairs, ...resultReports(context)].sort((a, b) => rankOf(b) - rankOf(a));
  return [...(hasQuorum(view.quorum) ? [] : electionReports(context)), ...latestFirst, ...stateReports(context)];
}

function electionReports({ view, raft, texts, voterCount }: Context): readonly CloseUpReport[] {
  const { election, nodes } = raft;
  const { writable } = workingPartitionsOf(view);
  if (!canElectQuorumLeader(view))
    return [
      quorumOutage(texts.noMajority(majorityOf(voterCount), voterCount, writable), 'metadataHighWatermark', 'election'),
    ];
  if (election !== null && election.stage !== 'won') {
    const ids = election.candidates.map(({ id }) => id);
    const text =
      election.stage === 'preVote' ? texts.preVote(ids, writable) : texts[election.stage](ids, election.epoch);
    return [controlStep(text, election.sinceUs, 'election')];
  }
  const silent = nodes.find(
    (node) => node.timer !== null && node.leaderId === (raft.leaderId ?? node.leaderId) && cannotFetch(view, node),
  );
  if (silent !== undefined && !nodes.some((node) => node.timer !== null && isFetching(view, raft, node)))
    return [controlStep(texts.cannotFetch(silent.leaderId), 0, 'election')];
  return raft.leaderId === null ? [quorumOutage(texts.noLeader(writable), 'election')] : [];
}

function repairReports({ view, raft: { nodes, fetchedSnapshot }, strings, texts }: Context): readonly CloseUpReport[] {
  const isRecent = (atUs: number): boolean => view.nowUs < atUs + 2 * SHOWN_US;
  const truncations = nodes.flatMap(({ id, host, truncation }) =>
    truncation !== null && isRecent(truncation.atUs)
      ? controlEvent(
          texts.truncated(id, truncation.end - truncation.from, truncation.from),
          truncation.atUs,
          logOf(host),
        )
      : [],
  );
  if (fetchedSnapshot === null || !isRecent(fetchedSnapshot.atUs)) return truncations;
  const { host, endOffset, atUs } = fetchedSnapshot;
  const text = texts.snapshot(machineName({ view, strings }, host), endOffset);
  return [
    ...truncations,
    controlEvent(text, atUs, { kind: 'snapshot', host }, logOf(host), { kind: 'observer', host }),
  ];
}

/** Returns the reports on the latest election and the latest change, while a majority follows the winner. */
function resultReports({ view, raft, strings, texts, voterCount }: Context): readonly CloseUpReport[] {
  const { election, change, leaderId } = raft;
  const [winner] = election?.stage === 'won' && election.sinceUs > 0 ? election.candidates : [];
  const isActive = view.quorum.servers.some(({ serverId, process }) => serverId === leaderId && process !== 'paused');
  const won =
    election !== null && winner !== undefined && isActive && view.nowUs < election.sinceUs + WON_US
      ? [
          controlEvent(
            texts.won(winner.id, election.epoch, grantedCountOf(winner), election.voterIds.length),
            election.sinceUs,
            'election',
          ),
        ]
      : [];
  if (change === null || change.group.record.type === 'LeaderChangeMessage' || !hasQuorum(view.quorum)) return won;
  const title = recordTitle(strings.controllers.records, change.group);
  const about = ['metadataLog', 'metadataHighWatermark', { kind: 'metadataRecord', offset: change.from }] as const;
  if (!change.isCommitted) {
    const text = texts.uncommitted(title, majorityOf(voterCount), voterCount, missingVotersOf(view, raft));
    return [...won, controlEvent(text, change.appendedUs, ...about)];
  }
  if (view.nowUs >= (change.committedUs ?? 0) + SHOWN_US) return won;
  const running = view.brokers.filter((broker) => !isDown(broker) && broker.process !== 'paused');
  const hasAll =
    running.length > 0 && running.every(({ registration }) => (registration?.metadataOffset ?? -1) >= change.end - 1);
  return [...won, controlEvent(texts.committed(title, hasAll), change.appendedUs, ...about)];
}

function isFollowing(view: View, raft: RaftView, host: string): boolean {
  return raft.nodes.some((node) => node.host === host && isFetching(view, raft, node));
}

function missingVotersOf(view: View, raft: RaftView): readonly number[] {
  return view.quorum.servers
    .filter(({ isObserver, serverId }) => isObserver !== true && serverId !== raft.leaderId)
    .filter((server) => !canVote(server) || !isFollowing(view, raft, server.host))
    .map(({ serverId }) => serverId);
}

function stateReports({ view, raft, texts, voterCount }: Context): readonly CloseUpReport[] {
  const { nodes, leaderId, election } = raft;
  const observers = view.brokers.flatMap(({ host, brokerId, registration }) => {
    const offset = registration?.metadataOffset ?? null;
    return offset === null
      ? []
      : controlState(texts.observer(brokerId, offset), { kind: 'observer', host }, { kind: 'machine', host });
  });
  if (leaderId === null || !hasQuorum(view.quorum)) return observers.map(onlyAsSubject);
  const missing = missingVotersOf(view, raft);
  const usual = ['controlPlane', 'metadataLog', 'metadataHighWatermark', 'metadataRecord', 'election'] as const;
  const withoutVote = view.quorum.servers
    .filter((server) => !canVote(server) && isFollowing(view, raft, server.host))
    .map(({ host, serverId, hasLostVote }) =>
      controlState(
        (hasLostVote === true ? texts.lostVote : texts.nonVoter)(serverId),
        { kind: 'machine', host },
        logOf(host),
      ),
    );
  return [
    ...nodes.flatMap(({ id, host, divergedFrom }) =>
      divergedFrom === null ? [] : controlState(texts.diverged(id, divergedFrom), 'controlPlane', logOf(host)),
    ),
    ...(election?.stage === 'preVote'
      ? [
          controlState(
            texts.lonePreVote(
              election.candidates.map(({ id }) => id),
              leaderId,
            ),
            'controlPlane',
            'election',
          ),
        ]
      : []),
    ...withoutVote,
    ...(missing.length === 0
      ? []
      : [controlState(texts.reduced(voterCount - missing.length, voterCount, missing), ...usual)]),
    controlState(
      voterCount === 1 ? texts.alone(leaderId) : texts.idle(leaderId, majorityOf(voterCount), voterCount),
      ...usual,
    ),
    ...observers.map(onlyAsSubject),
  ];
}

function onlyAsSubject(report: CloseUpReport): CloseUpReport {
  return { ...report, rank: 'subject' };
}

function logOf(host: string): ReportSubject {
  return { kind: 'metadataLog', host };
}
