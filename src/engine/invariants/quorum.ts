import type { CheckerState, EventType, InvariantId, Invariant } from './invariant.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { type ShadowMetadataLogs, metadataLogEnd, hasMetadataRecord } from './shadow-metadata-logs.ts';
import type { OffsetAndEpoch } from '../control-plane/kraft/raft/raft-state.ts';
import { trimOldest } from './trim.ts';

/** Returns an invariant of the quorum. `check` returns the detail of a violation, or null. */
function quorumInvariant(
  id: InvariantId,
  events: readonly EventType[],
  check: (event: TraceRecord['event'], logs: ShadowMetadataLogs, checkerState: CheckerState) => string | null,
): Invariant {
  return {
    id,
    events,
    onTrace(record, checkerState) {
      const { metadataLogs, violations } = checkerState;
      const detail = check(record.event, metadataLogs, checkerState);
      if (detail !== null) violations.push({ invariant: id, at: record.id, detail });
    },
  };
}

/** Remembers the first value for a key, and returns it if `value` differs. */
function conflictWith<Key, Value>(seen: Map<Key, Value>, key: Key, value: Value): Value | null {
  const first = seen.get(key) ?? value;
  seen.set(key, first);
  return first === value ? null : first;
}

/** Checks that each epoch of the quorum has at most one leader, and that nobody votes twice in it, even after a restart. */
export function oneQuorumLeaderAnEpoch(): Invariant {
  const leaders = new Map<number, number>();
  const votes = new Map<string, number>();
  const vote = (voter: number, epoch: number, candidate: number): string | null => {
    const other = conflictWith(votes, `${voter}@${epoch}`, candidate);
    return other === null ? null : `node ${voter} voted for ${other} and for ${candidate} in epoch ${epoch}`;
  };
  return quorumInvariant('one-quorum-leader-an-epoch', ['RaftVoteCast', 'RaftRoleChanged'], (event) => {
    if (event.type === 'RaftVoteCast' && event.granted && !event.preVote)
      return vote(event.nodeId, event.epoch, event.candidateId);
    if (event.type !== 'RaftRoleChanged' || event.role !== 'Leader') return null;
    const other = conflictWith(leaders, event.epoch, event.nodeId);
    return other === null
      ? vote(event.nodeId, event.epoch, event.nodeId)
      : `quorum epoch ${event.epoch} is led by ${other} and by ${event.nodeId}`;
  });
}

/** Checks that logs have no gaps, and that batches with the same offset and epoch are equal and follow the same epoch. */
export function metadataLogMatching(): Invariant {
  const batches = new Map<string, string>();
  const invariant = quorumInvariant('metadata-log-matching', ['MetadataBatchAppended'], (event, logs) => {
    if (event.type !== 'MetadataBatchAppended') return null;
    const { nodeId, baseOffset, epoch } = event;
    const end = metadataLogEnd(logs, nodeId);
    if (end.endOffset !== baseOffset)
      return `node ${nodeId} appended metadata offset ${baseOffset} to a log that ends at ${end.endOffset}`;
    return conflictWith(batches, `${baseOffset}@${epoch}`, `${event.batchCrc} ${end.epoch}`) === null
      ? null
      : `the metadata log of node ${nodeId} differs from another at or before offset ${baseOffset} of epoch ${epoch}`;
  });
  return { ...invariant, trim: () => trimOldest(batches) };
}

/**
 * Checks that every later leader has what any node has replayed as committed, and that no node truncates it. It also
 * checks the two rules that ensure this: a majority has each committed record, and no voter votes for a shorter log.
 */
export function committedMetadataSurvives(): Invariant {
  let committed: OffsetAndEpoch = { endOffset: 0, epoch: 0 };
  const voters = new Set<number>();
  /** The latest candidacy of each node, with its log end at that time. */
  const candidacies = new Map<number, { readonly epoch: number; readonly logEnd: OffsetAndEpoch }>();
  const record = (): string => `the committed metadata record ${committed.endOffset - 1}`;
  const events = ['MetadataReplayed', 'MetadataLogTruncated', 'RaftRoleChanged', 'RaftVoteCast'] as const;
  return quorumInvariant('committed-metadata-survives', events, (event, logs, { requested }) => {
    switch (event.type) {
      case 'MetadataReplayed': {
        if (event.endOffset <= committed.endOffset) return null;
        committed = event;
        // The voters of a dynamic quorum change at a different time on each node.
        if (requested.run === null || requested.run.scenario.cluster.dynamicQuorum === true) return null;
        const count = [...voters].filter((id) => hasMetadataRecord(logs, id, committed)).length;
        return 2 * count > voters.size ? null : `only ${count} of ${voters.size} voters have ${record()}`;
      }
      case 'MetadataLogTruncated':
        return event.to < committed.endOffset && hasMetadataRecord(logs, event.nodeId, committed)
          ? `node ${event.nodeId} truncated ${record()}`
          : null;
      case 'RaftVoteCast': {
        const candidacy = candidacies.get(event.candidateId);
        if (!event.granted || event.preVote || candidacy?.epoch !== event.epoch) return null;
        const own = metadataLogEnd(logs, event.nodeId);
        return (candidacy.logEnd.epoch - own.epoch || candidacy.logEnd.endOffset - own.endOffset) < 0
          ? `node ${event.nodeId} voted for ${event.candidateId}, whose metadata log is behind its own`
          : null;
      }
      case 'RaftRoleChanged': {
        const { nodeId, role, epoch } = event;
        if (event.isVoter) voters.add(nodeId);
        if (role === 'Candidate') candidacies.set(nodeId, { epoch, logEnd: metadataLogEnd(logs, nodeId) });
        const isLaterLeader = role === 'Leader' && epoch > committed.epoch && committed.endOffset > 0;
        return isLaterLeader && !hasMetadataRecord(logs, nodeId, committed)
          ? `quorum leader ${nodeId} lacks ${record()}`
          : null;
      }
      default:
        return null;
    }
  });
}

/** Checks that all nodes have the same metadata at the same offset, whether they replayed the log or loaded a snapshot. */
export function equalMetadataImages(): Invariant {
  const images = new Map<number, string>();
  const invariant = quorumInvariant('equal-metadata-images', ['MetadataReplayed'], (event) =>
    event.type === 'MetadataReplayed' &&
    conflictWith(images, event.endOffset, `${event.epoch} ${event.imageChecksum}`) !== null
      ? `the metadata image of node ${event.nodeId} differs from another node's at offset ${event.endOffset - 1}`
      : null,
  );
  return { ...invariant, trim: () => trimOldest(images) };
}
