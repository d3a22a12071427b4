import { isCut } from '../../projection/lookup.ts';
import { cannotFetch } from '../../projection/quorum/raft-status.ts';
import { grantedCountOf, majorityOf, type RaftView } from '../../projection/quorum/raft-view.ts';
import { workingPartitionsOf } from '../../projection/quorum/working-partitions.ts';
import type { ReportSubject } from '../../projection/story/narration/report-subject.ts';
import { canElectQuorumLeader } from '../../projection/story/narration/server-progress.ts';
import { canVote, hasQuorum, voterCountOf, type View } from '../../projection/view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { machineName } from '../menus/menu-entries.ts';
import { recordTitle } from '../stage/controllers/raft/record-title.ts';
import type { CloseUpReport } from './close-up-report.ts';
import { controlEvent, controlState, controlStep, quorumTrouble } from './control-plane-reports.ts';

/** A commit has the headline for this long, and an election, a truncation or a snapshot for twice that. */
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
  const latestFirst = [...repairReports(context), ...resultReports(context)].sort((a, b) => b.atUs - a.atUs);
  return [...(hasQuorum(view.quorum) ? [] : electionReports(context)), ...latestFirst, ...stateReports(context)];
}

function electionReports({ view, raft, texts, voterCount }: Context): readonly CloseUpReport[] {
  const { election, nodes } = raft;
  const { writable } = workingPartitionsOf(view);
  if (!canElectQuorumLeader(view))
    return [
      quorumTrouble(
        texts.noMajority(majorityOf(voterCount), voterCount, writable),
        'metadataHighWatermark',
        'election',
      ),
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
  if (silent !== undefined) return [controlStep(texts.cannotFetch(silent.leaderId), 0, 'election')];
  return raft.leaderId === null ? [quorumTrouble(texts.noLeader(writable), 'election')] : [];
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
  const isActive = view.quorum.servers.some(({ serverId, process }) => serverId === leaderId && process === 'running');
  const won =
    election !== null && winner !== undefined && isActive && view.nowUs < election.sinceUs + 2 * SHOWN_US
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
  const running = view.brokers.filter(({ process }) => process === 'running');
  const hasAll =
    running.length > 0 && running.every(({ registration }) => (registration?.metadataOffset ?? -1) >= change.end - 1);
  return [...won, controlEvent(texts.committed(title, hasAll), change.appendedUs, ...about)];
}

function missingVotersOf({ quorum, links }: View, { nodes, leaderId }: RaftView): readonly number[] {
  const leader = nodes.find(({ id }) => id === leaderId)?.host ?? '';
  return quorum.servers
    .filter(({ isObserver }) => isObserver !== true)
    .filter((server) => server.process !== 'running' || !canVote(server) || isCut(links, server.host, leader))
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
    .filter((server) => !canVote(server) && server.process === 'running' && server.role === 'following')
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
