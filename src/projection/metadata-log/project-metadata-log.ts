import { assert, required } from '../../engine/kernel/assert.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { MetadataLogWatch, MetadataLogView, MetadataRow } from './metadata-log-view.ts';
import { kraftServersOf, activeControllerOf } from '../../engine/world/quorum-image.ts';
import { memoize } from '../memoize.ts';
import type { KRaftServerConfig } from '../../engine/process/kraft/kraft-state.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import type { MetadataImage } from '../../engine/control-plane/kraft/image/metadata-image.ts';
import { readRecords, partitionLeaderEpoch } from '../../engine/protocol/record-batch.ts';
import { NO_CODECS } from '../../engine/kernel/codecs.ts';
import { metadataRecordJson, controlRecordJson } from '../../engine/protocol/metadata-json.ts';
import { decodeMetadataRecord } from '../../engine/control-plane/kraft/records/metadata-record.ts';
import { topicNamesOf, topicOf } from './record-topic.ts';

const MAX_ROWS = 200;

/** Returns a running controller's metadata log, or null if there is none. The view keeps its identity while it is unchanged. */
export function projectMetadataLog(world: World, watch: MetadataLogWatch): MetadataLogView | null {
  const controllers = kraftServersOf(world).filter(({ controllerRegistration }) => controllerRegistration !== null);
  const server =
    watch.host === null
      ? (activeControllerOf(world) ??
        controllers.toSorted((a, b) => b.raft.log.logEndOffset - a.raft.log.logEndOffset)[0])
      : controllers.find(({ config }) => config.host === watch.host);
  return server === undefined
    ? null
    : viewOf(watch, server.config, server.raft.log, server.raft.highWatermark, server.loader.image);
}

const viewOf = memoize(
  (
    { hidesRoutine }: MetadataLogWatch,
    { host, nodeId }: KRaftServerConfig,
    log: LogState,
    highWatermark: Offset,
    image: MetadataImage,
  ): MetadataLogView => {
    const topicNames = topicNamesOf(image);
    const rows: MetadataRow[] = [];
    for (const batch of batchesBetween(log, log.logStartOffset, log.logEndOffset))
      for (const row of rowsOfBatch(batch)) {
        const { record } = row;
        if (record.type === 'TopicRecord') topicNames.set(record.data.topicId, record.data.name);
        const topic = topicOf(record, topicNames);
        if (!hidesRoutine || (record.type !== 'NoOpRecord' && topic?.startsWith('__') !== true))
          rows.push({ ...row, topic });
      }
    return {
      host,
      nodeId,
      highWatermark,
      logStartOffset: log.logStartOffset,
      rows: rows.slice(-MAX_ROWS).reverse(),
      olderCount: Math.max(0, rows.length - MAX_ROWS),
    };
  },
);

const rowsOfBatch = memoize((batch: Uint8Array): readonly Omit<MetadataRow, 'topic'>[] => {
  const read = readRecords(batch, NO_CODECS);
  assert(read.ok, 'readable records in a metadata batch');
  return read.records.map(({ offset, key, value }) => {
    const bytes = required(value, 'a value in a metadata record');
    const json = key === null ? metadataRecordJson(bytes) : controlRecordJson(key, bytes);
    return {
      offset,
      epoch: partitionLeaderEpoch(batch),
      record: decodeMetadataRecord({ key, value }),
      json: json?.data ?? '',
    };
  });
});
