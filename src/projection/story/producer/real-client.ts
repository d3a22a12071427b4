import type { Codecs } from '../../../engine/kernel/codecs.ts';
import { brokerIdOf } from '../../../engine/metadata/hosts.ts';
import * as header from '../../../engine/protocol/record-batch.ts';
import { serversOf } from '../../../engine/world/cluster-image.ts';
import type { World } from '../../../engine/world/world-state.ts';
import { memoize } from '../../memoize.ts';
import { messageId } from '../../messages.ts';
import { isHeldByServer } from '../connections.ts';
import type { DescribedPacket } from '../describe-packet.ts';
import { EMPTY_QUEUE, MAX_SENT, type BatchSource } from './batch-source.ts';
import { sequencesIn, type Exchange } from './recent-requests.ts';
import type { SentBatch } from '../../producer/sender-view.ts';

const uncompressedBytesOf = memoize((bytes: Uint8Array, codecs: Codecs): number => {
  if (header.codecOf(bytes) === 'none') return bytes.length;
  const read = header.readRecords(bytes, codecs);
  return read.ok ? header.sizeOfBatch(read.records) : bytes.length;
});

/** Returns what the recent requests of a real client reveal. */
export function batchesOfRealClient(world: World, exchanges: readonly Exchange[]): BatchSource {
  const servers = serversOf(world);
  const brokerOf = ({ server }: DescribedPacket): number => brokerIdOf(servers, server) ?? -1;
  const sent = exchanges.flatMap(({ request }) =>
    request.parts.flatMap(({ key, batches: [bytes] = [] }) =>
      key === null || bytes === undefined ? [] : [{ request, key, bytes }],
    ),
  );
  const latest = sent.at(-1)?.bytes;
  const isInFlight = ({ request, response }: Exchange): boolean =>
    response === null
      ? world.nowUs <= request.packet.arrivesUs || isHeldByServer(world, request.packet)
      : world.nowUs <= response.packet.arrivesUs;
  return {
    inside: null,
    identity:
      latest === undefined || header.producerId(latest) < 0
        ? null
        : { producerId: header.producerId(latest), producerEpoch: header.producerEpoch(latest) },
    keys: [...new Set(sent.map(({ key }) => key))],
    followedKey: null,
    requests: exchanges.filter(isInFlight).map(({ request }) => ({
      id: String(messageId(request.packet)),
      brokerId: brokerOf(request),
      sentUs: request.sentUs,
      batches: sent.flatMap(({ request: own, key, bytes }, id) =>
        own === request
          ? [
              {
                id,
                key,
                recordCount: header.recordCount(bytes),
                sizeBytes: bytes.length,
                closedBy: 'full' as const,
                retryCount: 0,
                sequences: sequencesIn(bytes),
                followed: null,
              },
            ]
          : [],
      ),
    })),
    rowOf: (key) => {
      const own = sent
        .filter((one) => one.key === key)
        .slice(-MAX_SENT)
        .reverse();
      return {
        ...EMPTY_QUEUE,
        key,
        leader: own[0] === undefined ? -1 : brokerOf(own[0].request),
        sent: own.map(({ request, bytes }) => sentBatchOf(request, bytes, world.codecs)),
      };
    },
    startsAtZero: () => false,
    queuedRecordCountOf: () => 0,
  };
}

function sentBatchOf({ packet, sentUs }: DescribedPacket, bytes: Uint8Array, codecs: Codecs): SentBatch {
  return {
    id: String(messageId(packet)),
    atUs: sentUs,
    isCurrent: true,
    reason: null,
    waitedUs: null,
    recordCount: header.recordCount(bytes),
    codec: header.codecOf(bytes) ?? 'none',
    uncompressedBytes: uncompressedBytesOf(bytes, codecs),
    sentBytes: bytes.length,
  };
}
