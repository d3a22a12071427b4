import type { World } from './world-state.ts';
import type { KRaftServerState } from '../process/kraft/kraft-state.ts';
import { NO_NODE, type OffsetAndEpoch, asControllerEpoch } from '../control-plane/kraft/raft/raft-state.ts';
import type { MetadataLoader } from '../control-plane/kraft/loader/metadata-loader.ts';
import type { ClusterImage } from '../metadata/cluster-image.ts';
import { clusterImageOf, readStoredMetadata } from '../control-plane/kraft/loader/read-image.ts';
import type { FileTree } from '../kernel/files.ts';
import { type MetadataImage, EMPTY_IMAGE, registrationOf } from '../control-plane/kraft/image/metadata-image.ts';
import { rolesOf } from '../machine/runner.ts';
import { metadataLogPrefix } from '../process/kraft/kraft-config.ts';
import { decodeMetadataBatch } from '../control-plane/kraft/records/metadata-batch.ts';
import { replayBatches } from '../control-plane/kraft/image/replay.ts';
import type { BrokerId, InstantUs } from '../kernel/units.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import { fencingTimeUs } from '../control-plane/kraft/controller/quorum-controller.ts';

/** Returns the states of the running and paused KRaft servers. */
export function kraftServersOf({ runners }: World): readonly KRaftServerState[] {
  return runners.flatMap(({ state: { process } }) => (process.state?.kind === 'kraft' ? [process.state.state] : []));
}

/** Returns the active controller. One that has been replaced without noticing, such as a paused one, does not count. */
export function activeControllerOf(world: World): KRaftServerState | null {
  const servers = kraftServersOf(world);
  const epoch = Math.max(...servers.map(({ raft }) => (raft.leaderId === NO_NODE ? 0 : raft.epoch)));
  return servers.find(({ activeController }) => activeController?.epoch === epoch) ?? null;
}

/** Returns the loader that has replayed the most of the metadata log, or null if no running node has replayed any. */
export function mostAdvancedLoader(world: World): MetadataLoader | null {
  let best: MetadataLoader | null = null;
  for (const { loader } of kraftServersOf(world)) if (loader.endOffset > (best?.endOffset ?? 0)) best = loader;
  return best;
}

/** Returns the committed metadata of a KRaft cluster. If no running node has any, it is read from the disks. */
export function quorumImage(world: World): ClusterImage {
  const loader = mostAdvancedLoader(world);
  if (loader === null) return clusterImageOf(storedImage(world), null);
  const active = activeControllerOf(world);
  return clusterImageOf(loader.image, {
    controller: active?.config.nodeId ?? null,
    controllerEpoch: asControllerEpoch(active?.raft.epoch ?? loader.epoch),
  });
}

const storedImages = new WeakMap<FileTree, { readonly image: MetadataImage; readonly end: OffsetAndEpoch }>();

/** Returns the image of the most up-to-date log on a controller's disk. Unchanged files are read only once. */
function storedImage(world: World): MetadataImage {
  let best = { image: EMPTY_IMAGE, end: { endOffset: 0, epoch: 0 } as OffsetAndEpoch };
  for (const { environment, state } of world.runners) {
    const program = environment.spec.process;
    if (program.kind !== 'kraft' || !rolesOf(world.topology, environment.spec.rank).includes('controller')) continue;
    const stored =
      storedImages.get(state.disk.cache) ?? replayStored(state.disk.cache, metadataLogPrefix(program.config));
    storedImages.set(state.disk.cache, stored);
    if ((stored.end.epoch - best.end.epoch || stored.end.endOffset - best.end.endOffset) > 0) best = stored;
  }
  return best.image;
}

function replayStored(
  files: FileTree,
  prefix: string,
): { readonly image: MetadataImage; readonly end: OffsetAndEpoch } {
  const { snapshot, batches } = readStoredMetadata(files, prefix);
  const last = batches.at(-1);
  const end = last === undefined ? (snapshot ?? { endOffset: 0, epoch: 0 }) : decodeMetadataBatch(last);
  return { image: replayBatches(EMPTY_IMAGE, [...(snapshot?.batches ?? []), ...batches]), end };
}

/** Returns when the active controller will fence an unfenced broker unless a heartbeat arrives, or null. */
export function fencingOf(
  world: World,
  brokerId: BrokerId,
): { readonly atUs: InstantUs; readonly timeoutMs: number } | null {
  const { activeController = null, settings, loader } = activeControllerOf(world) ?? {};
  if (
    activeController === null ||
    settings === undefined ||
    registrationOf(activeController.image, brokerId)?.fenced !== false ||
    registrationOf(loader?.image ?? EMPTY_IMAGE, brokerId)?.fenced !== false
  )
    return null;
  const expiresUs = mapGet(activeController.sessions, String(brokerId))?.expiresUs ?? null;
  return expiresUs === null
    ? null
    : { atUs: fencingTimeUs(settings.controller, expiresUs), timeoutMs: settings.controller.sessionTimeoutMs };
}
