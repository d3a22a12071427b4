import {
  type MetadataImage,
  resourceConfigs,
  type PartitionRegistration,
  registeredBrokers,
  topicsInOrder,
  partitionsWhere,
  type TopicPartitionState,
} from '../image/metadata-image.ts';
import type { ClusterImage, PartitionImage } from '../../../metadata/cluster-image.ts';
import { BROKER_RESOURCE, TOPIC_RESOURCE } from '../../../broker/configs/alter-configs.ts';
import { INTERNAL_TOPICS } from '../../../broker/requests/internal-topics.ts';
import { logDirName, LOG_SUFFIX } from '../../../log/file-names.ts';
import { type FileTree, namesInFolder, readFile } from '../../../kernel/files.ts';
import type { MetadataSnapshot } from '../raft/raft-state.ts';
import { metadataDirOf, readCheckpointFiles } from '../raft/snapshot-files.ts';
import { latestMetadataSnapshot } from '../raft/raft-log.ts';
import { validBatchesOf } from '../records/metadata-batch.ts';
import { EMPTY_BYTES } from '../../../kernel/bytes.ts';
import { baseOffset, lastOffset } from '../../../protocol/record-batch.ts';

/** Returns the mode-neutral form of a metadata image. `quorum` is null if no running node has loaded the metadata. */
export function clusterImageOf(
  image: MetadataImage,
  quorum: Pick<ClusterImage, 'controller' | 'controllerEpoch'> | null,
): ClusterImage {
  return {
    known: quorum !== null,
    controller: quorum?.controller ?? null,
    controllerEpoch: quorum?.controllerEpoch ?? 0,
    ...listsOf(image),
    ...(quorum === null ? { liveBrokers: [] } : {}),
    pendingDeletions: NO_DELETIONS,
    brokerConfigs: (brokerId) => resourceConfigs(image, BROKER_RESOURCE, String(brokerId ?? '')),
  };
}

const NO_DELETIONS: readonly string[] = [];

type ImageLists = Pick<ClusterImage, 'liveBrokers' | 'topics' | 'partitions'>;

/** These caches keep the identity of unchanged parts, by which the projection finds changes. */
const listsByImage = new WeakMap<MetadataImage, ImageLists>();
const partitionsByState = new WeakMap<PartitionRegistration, PartitionImage>();

function listsOf(image: MetadataImage): ImageLists {
  const lists = listsByImage.get(image) ?? {
    liveBrokers: registeredBrokers(image).flatMap(({ brokerId, fenced }) => (fenced ? [] : [brokerId])),
    topics: topicsInOrder(image).map(({ name, partitions }) => ({
      topic: name,
      partitionCount: partitions.length,
      internal: INTERNAL_TOPICS.includes(name),
      configs: resourceConfigs(image, TOPIC_RESOURCE, name),
      deletion: null,
    })),
    partitions: partitionsWhere(image, () => true).map(partitionImageOf),
  };
  listsByImage.set(image, lists);
  return lists;
}

function partitionImageOf({ topic, partition, state }: TopicPartitionState): PartitionImage {
  const { replicas, leader, leaderEpoch, isr, elr, lastKnownElr, partitionEpoch } = state;
  const image = partitionsByState.get(state) ?? {
    key: logDirName(topic.name, partition),
    topic: topic.name,
    partition,
    replicas,
    adding: state.addingReplicas,
    removing: state.removingReplicas,
    leader,
    leaderEpoch,
    isr,
    elr,
    lastKnownElr,
    partitionEpoch,
  };
  partitionsByState.set(state, image);
  return image;
}

/** Returns what a stopped node has on disk: its latest snapshot and the batches after it, whether committed or not. */
export function readStoredMetadata(
  files: FileTree,
  prefix: string,
): { readonly snapshot: MetadataSnapshot | null; readonly batches: readonly Uint8Array[] } {
  const dir = metadataDirOf(prefix);
  const snapshot = latestMetadataSnapshot({ snapshots: readCheckpointFiles(files, dir) });
  const batches: Uint8Array[] = [];
  let endOffset = snapshot?.endOffset ?? 0;
  for (const name of namesInFolder(files, dir).filter((file) => file.endsWith(LOG_SUFFIX)))
    for (const batch of validBatchesOf(readFile(files, `${dir}/${name}`) ?? EMPTY_BYTES)) {
      if (baseOffset(batch) !== endOffset || snapshot?.batches.length === 0) continue;
      batches.push(batch);
      endOffset = lastOffset(batch) + 1;
    }
  return { snapshot, batches };
}
