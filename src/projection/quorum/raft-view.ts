import type { MetadataRecord } from '../../engine/control-plane/kraft/records/metadata-record.ts';
import type { RaftRoleName } from '../../engine/control-plane/kraft/trace.ts';
import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { OffsetRange } from '../view.ts';

/** The KRaft controllers, as Controllers draws them. `View.quorum` has their processes and says which are voters. */
export interface RaftView {
  readonly mode: 'kraft';
  readonly nodes: readonly RaftNodeView[];
  /** The running or paused leader of the highest epoch that has one. */
  readonly leaderId: number | null;
  /** The node whose log is the most up to date, and so has every committed record. */
  readonly newestId: number;
  /** The highest high watermark that any node has known. It is null if no running node knows one. */
  readonly highWatermark: Offset | null;
  /** The latest rise of the high watermark in this story. */
  readonly rise: { readonly from: Offset; readonly sinceUs: InstantUs } | null;
  /** The log end offset that the leader knows of each voter, which is null before that voter's first Fetch. */
  readonly posts: readonly { readonly id: number; readonly endOffset: Offset | null }[];
  readonly election: ElectionView | null;
  /** The latest batch other than NoOpRecords, if it is not committed or was written in this story. */
  readonly change: MetadataChangeView | null;
  /** The records that the user's admin command has caused. */
  readonly mine: (OffsetRange & { readonly epoch: LeaderEpoch }) | null;
  /** An admin request that a broker has taken and not yet answered. */
  readonly forwarded: { readonly brokerId: BrokerId; readonly api: string } | null;
  /** The latest snapshot that a controller or broker has fetched in this story. */
  readonly fetchedSnapshot: { readonly host: HostName; readonly endOffset: Offset; readonly atUs: InstantUs } | null;
}

export interface RaftNodeView extends MetadataLogTail {
  readonly host: HostName;
  readonly id: number;
  /** This is null unless the process runs. Its epoch and log are then read from its disk. */
  readonly role: RaftRoleName | null;
  readonly epoch: LeaderEpoch;
  /** The leader of `epoch` according to this node, or -1. */
  readonly leaderId: number;
  readonly votedFor: number | null;
  /** When a voter that is not the leader will start an election. */
  readonly timer: { readonly atUs: InstantUs; readonly timeoutMs: number } | null;
  /** Its own high watermark, which is -1 until a leader has reported one. */
  readonly highWatermark: Offset;
  /** The first offset whose record the newest log has replaced, or null. */
  readonly divergedFrom: Offset | null;
  /** The first offset whose record has an unknown fate, because a snapshot or a lost disk has taken what to compare it with. */
  readonly unknownFrom: Offset | null;
  /** The records that it last removed in this story. */
  readonly truncation: (OffsetRange & { readonly atUs: InstantUs }) | null;
}

/** The end of one node's metadata log. */
export interface MetadataLogTail {
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  /** The end of its newest snapshot, or 0. */
  readonly snapshotOffset: Offset;
  /** Its newest records, oldest first. */
  readonly groups: readonly RecordGroup[];
}

/** Consecutive NoOpRecords, like records of one batch, or a single record. */
export interface RecordGroup extends OffsetRange {
  readonly epoch: LeaderEpoch;
  /** The offset at which the batch of its first record starts. */
  readonly batchOffset: Offset;
  /** The record that stands for the group, and its offset. */
  readonly record: MetadataRecord;
  readonly offset: Offset;
  readonly topic: string | null;
}

export interface MetadataChangeView extends OffsetRange {
  /** The group that says most about the batch. */
  readonly group: RecordGroup;
  /** This is 0 if it was written before the story. */
  readonly appendedUs: InstantUs;
  readonly isCommitted: boolean;
  readonly committedUs: InstantUs | null;
}

/** The election in progress, or else the one that the leader won. */
export interface ElectionView {
  /** The epoch that the winner leads. */
  readonly epoch: LeaderEpoch;
  /** In a `split` vote, each candidate has been rejected, and none can still reach a majority. */
  readonly stage: 'preVote' | 'vote' | 'split' | 'won';
  /** When that stage began, or 0 if that was before the story. */
  readonly sinceUs: InstantUs;
  readonly voterIds: readonly number[];
  readonly candidates: readonly CandidateView[];
}

/** A won election has the headline, and shows every response, for this long. Later it shows only the granted votes. */
export const WON_US = 4_000_000;

/** What has reached a candidate from a voter. A `silent` voter is down, or had granted nothing when the round ended. */
export type Ballot = 'granted' | 'rejected' | 'awaited' | 'silent';

export interface CandidateView {
  readonly id: number;
  /** One for each of `voterIds`. This is null if the round was before the story, or the election was won long ago. */
  readonly preVotes: readonly Ballot[] | null;
  /** This is null until the candidate has won the pre-vote. */
  readonly votes: readonly Ballot[] | null;
}

export function majorityOf(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1;
}

export function grantedCountOf({ preVotes, votes }: CandidateView): number {
  return (votes ?? preVotes ?? []).filter((ballot) => ballot === 'granted').length;
}
