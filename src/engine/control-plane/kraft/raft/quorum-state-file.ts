import { type RaftState, type RaftWork, NO_NODE, votersOf, flushAndBlock, controllerAddress } from './raft-state.ts';
import { uuidToBase64, uuidFromBase64 } from '../../../log/partition-metadata.ts';
import { ZERO_UUID } from '../../../protocol/codec.ts';
import { writeTextAtomically, readText } from '../../../log/checkpoint-files.ts';
import type { FileTree } from '../../../kernel/files.ts';

/** The part of a replica's state that must survive a restart (ElectionState). */
export type ElectionState = Pick<RaftState, 'epoch' | 'leaderId' | 'votedKey'>;

function quorumStatePath(dir: string): string {
  return `${dir}/quorum-state`;
}

/** Stores the election state and blocks until it is durable. A dynamic quorum uses version 1 (FileQuorumStateStore). */
export function writeQuorumState(work: RaftWork): void {
  const { raft } = work;
  const election = { leaderId: raft.leaderId, leaderEpoch: raft.epoch, votedId: raft.votedKey?.id ?? NO_NODE };
  // A controller that was formatted without initial voters knows no voters yet.
  const awaitsVoters = votersOf(raft).length === 0 && controllerAddress(raft.config, raft.config.local.id) !== null;
  const data =
    raft.voterHistory.length > 0 || awaitsVoters
      ? { ...election, votedDirectoryId: uuidToBase64(raft.votedKey?.directoryId ?? ZERO_UUID), data_version: 1 }
      : {
          clusterId: '',
          ...election,
          appliedOffset: 0,
          currentVoters: votersOf(raft).map(({ id }) => ({ voterId: id })),
          data_version: 0,
        };
  const path = quorumStatePath(raft.log.dir);
  writeTextAtomically(path, JSON.stringify(data), work.scope);
  flushAndBlock(work, path);
}

const ELECTION_FIELDS =
  /"leaderId":(-?\d+),"leaderEpoch":(\d+),"votedId":(-?\d+),(?:"votedDirectoryId":"([\w-]{22})")?/;

/** Returns the stored election state, the initial one if there is no file, or null if the file is damaged. */
export function readQuorumState(files: FileTree, dir: string): ElectionState | null {
  const text = readText(files, quorumStatePath(dir));
  if (text === null) return { epoch: 0, leaderId: NO_NODE, votedKey: null };
  const [, leaderId, epoch, votedId, directoryId = ''] = ELECTION_FIELDS.exec(text) ?? [];
  if (epoch === undefined) return null;
  const votedKey = { id: Number(votedId), directoryId: uuidFromBase64(directoryId) ?? ZERO_UUID };
  return { epoch: Number(epoch), leaderId: Number(leaderId), votedKey: votedKey.id < 0 ? null : votedKey };
}
