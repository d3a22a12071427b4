import type { ProcessStart, DiskEffect } from '../../kernel/system.ts';
import type { KRaftServerConfig } from './kraft-state.ts';
import {
  type RaftConfig,
  type RaftScope,
  controllerAddress,
  isSameReplica,
  type MetadataSnapshot,
} from '../../control-plane/kraft/raft/raft-state.ts';
import { type LogDir, resolveLogDirs } from '../../broker/contract/log-dirs.ts';
import type { FileTree } from '../../kernel/files.ts';
import { required } from '../../kernel/assert.ts';
import { uuidToBase64 } from '../../log/partition-metadata.ts';
import { readText, writeTextAtomically } from '../../log/checkpoint-files.ts';
import { META_PROPERTIES } from '../../log/file-names.ts';
import {
  writeCheckpointFile,
  metadataDirOf,
  encodeMetadataSnapshot,
} from '../../control-plane/kraft/raft/snapshot-files.ts';
import { javaDateText } from '../../log/java-date.ts';
import { performEffect } from '../../kernel/perform-effect.ts';
import type { StepContext } from '../../kernel/machine-contract.ts';
import { bootstrapFeatureRecords } from '../../control-plane/kraft/records/feature-levels.ts';

/**
 * Formats the log dirs that have no `meta.properties`, as `kafka-storage format --ignore-formatted` does before each start.
 * Returns the files afterwards, or the error for a log dir that belongs to another node or cluster.
 */
export function formatStorage(
  start: ProcessStart<KRaftServerConfig>,
  setup: { readonly raft: RaftConfig; readonly logDirs: readonly LogDir[] },
  scope: RaftScope,
): FileTree | string {
  const { config } = start;
  const { raft } = setup;
  const effects: DiskEffect[] = [];
  const dirs = resolveLogDirs(config.configs);
  for (const { prefix } of setup.logDirs) {
    const directoryId = required(
      config.directoryIds[dirs.findIndex((dir) => dir.prefix === prefix)],
      'the id of a log dir',
    );
    const entries = [
      `node.id=${config.nodeId}`,
      `directory.id=${uuidToBase64(directoryId)}`,
      'version=1',
      `cluster.id=${config.clusterId}`,
    ];
    const stored = readText(start.files, prefix + META_PROPERTIES)?.split('\n');
    const missing = entries.find((entry) => stored?.includes(entry) === false);
    if (missing !== undefined) return `Invalid ${prefix}${META_PROPERTIES}: expected ${missing}`;
    if (stored !== undefined) continue;
    // `meta.properties` comes last, so that formatting is repeated if it is interrupted.
    if (prefix === raft.prefix && controllerAddress(raft, config.nodeId) !== null)
      writeCheckpointFile(metadataDirOf(prefix), bootstrapSnapshot(config, raft, scope.context), { effects });
    writeTextAtomically(prefix + META_PROPERTIES, `#\n#${javaDateText(scope.context.nowMs)}\n${entries.join('\n')}\n`, {
      effects,
    });
  }
  scope.effects.push(...effects);
  return effects.reduce(performEffect, start.files);
}

/** Returns a controller's first snapshot, with the feature levels and, for an initial voter of a dynamic quorum, the voters. */
function bootstrapSnapshot(
  { dynamicQuorum, voters, features }: KRaftServerConfig,
  raft: RaftConfig,
  context: StepContext,
): MetadataSnapshot {
  // A replaced disk is formatted with `--no-initial-controllers`.
  const knownVoters = voters.some((voter) => isSameReplica(voter, raft.local)) ? voters : [];
  const content = {
    endOffset: 0,
    epoch: 0,
    timestampMs: context.nowMs,
    voters: dynamicQuorum ? knownVoters : null,
    records: bootstrapFeatureRecords(features),
  };
  return encodeMetadataSnapshot(raft, content, context);
}
