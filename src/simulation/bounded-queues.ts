import { mapEntries, mapGet, mapValues } from '../engine/kernel/persistent-map.ts';
import type { InstantUs } from '../engine/kernel/units.ts';
import type { DiskState, MachineState, Socket } from '../engine/machine/contract.ts';
import { unstoredBytes } from '../engine/machine/disk-state.ts';
import { PAGE_BYTES, pageCount } from '../engine/machine/page-ranges.ts';
import { brokerInProcess, connectionsInProcess, producerInProcess } from '../engine/machine/process-kinds.ts';
import { WINDOW_BYTES } from '../engine/machine/socket-buffers.ts';
import type { World } from '../engine/world/world-state.ts';

/** The most requests that Kafka's consumer has in flight on a connection. No other client allows more. */
const MAX_IN_FLIGHT = 100;

type Usage = readonly [what: string, size: number, limit: number];

/** Returns the queues of a cluster with hardware that are longer than their limits. */
export function overfullQueues(world: World): string[] {
  return world.runners.flatMap(({ environment: { spec }, state }) =>
    [
      ...serverUsage(state),
      ...mapValues(state.sockets).flatMap((socket) => socketUsage(world, state, socket)),
      ...pageCacheUsage(state.disk, spec.profile.hardware?.pageCacheBytes),
    ].flatMap(([what, size, limit]) => (size > limit ? [`${spec.host} has ${size} ${what}, above ${limit}`] : [])),
  );
}

function serverUsage({ process, load: { threads } }: MachineState): Usage[] {
  const connections = connectionsInProcess(process.state);
  const config = brokerInProcess(process.state)?.config;
  return [
    ['requests in its queue', threads.queue.length, config?.queuedMaxRequests ?? Infinity],
    ['busy request threads', threads.running.length, config?.numIoThreads ?? Infinity],
    ...(connections === null ? [] : mapValues(connections)).map(({ waiting }): Usage => [
      'waiting requests of one connection',
      waiting.length,
      1,
    ]),
  ];
}

function socketUsage(world: World, { process }: MachineState, { buffers, peer, peerSocket }: Socket): Usage[] {
  if (buffers === null) return [];
  const countOf = (kind: string): number => buffers.outgoing.filter(({ message }) => message?.kind === kind).length;
  const peerSockets = world.runners[peer]?.state.sockets;
  const isPeerOpen = peerSockets !== undefined && mapGet(peerSockets, String(peerSocket))?.status === 'open';
  // The message that fills the window may be of any size, and a peer that closes sends the rest of its buffer.
  const inWindow = buffers.incoming.slice(0, isPeerOpen ? -1 : -2 - MAX_IN_FLIGHT);
  const maxRequests = producerInProcess(process.state)?.settings.maxInFlight;
  return [
    ['responses in one send buffer', countOf('response'), 1],
    [
      'requests in one send buffer',
      countOf('request'),
      (process.state?.kind === 'producer' && maxRequests) || MAX_IN_FLIGHT,
    ],
    ['bytes in one receive buffer', inWindow.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0), WINDOW_BYTES],
  ];
}

/** Counts the pages from the files, so that it also finds those that the LRU list has lost. */
function pageCacheUsage(disk: DiskState, pageCacheBytes: number | undefined): Usage[] {
  if (pageCacheBytes === undefined) return [];
  let cleanPages = 0;
  for (const [path, { dataEnd }] of mapEntries(disk.cache)) {
    const dirtyBytes = unstoredBytes(disk, path);
    const stored = dirtyBytes === 0 ? Math.ceil(dataEnd / PAGE_BYTES) : Math.floor((dataEnd - dirtyBytes) / PAGE_BYTES);
    cleanPages += Math.max(0, stored - pageCount(mapGet(disk.coldPages.ranges, path) ?? []));
  }
  return [['clean pages in its cache', cleanPages, Math.floor(pageCacheBytes / PAGE_BYTES)]];
}

/** Returns the queues that still hold something from before a time. Steady clients keep them from being empty. */
export function undrainedQueues(world: World, sinceUs: InstantUs): string[] {
  return world.runners.flatMap(({ environment: { spec }, state: { sockets, load } }) => {
    const buffers = mapValues(sockets).flatMap((socket) => socket.buffers ?? []);
    const sentUs = {
      'request queue': load.threads.queue.map((packet) => packet.sentUs),
      'send buffer': buffers.flatMap(({ outgoing }) => outgoing.map(({ notBeforeUs }) => notBeforeUs)),
      'receive buffer': buffers.flatMap(({ incoming }) => incoming.flatMap(({ packet }) => packet?.sentUs ?? [])),
    };
    return Object.entries(sentUs).flatMap(([queue, times]) =>
      times.some((atUs) => atUs < sinceUs) ? [`a ${queue} of ${spec.host} has not drained after healing`] : [],
    );
  });
}
