import { consumerClient } from '../../engine/client/consumer/consumer-client.ts';
import { copyConsumer, newPartition, type Work } from '../../engine/client/consumer/state/consumer-state.ts';
import { takeRecords } from '../../engine/client/consumer/take-records.ts';
import { emptyTree, replaceFile } from '../../engine/kernel/files.ts';
import { HEALTHY_DISK, type StepContext } from '../../engine/kernel/machine-contract.ts';
import { loadLog } from '../../engine/log/load.ts';
import { resolveLogConfig } from '../../engine/log/log-config.ts';
import { lastStableOffset, updateHighWatermark, type LogState } from '../../engine/log/log-state.ts';
import { abortedTransactions, readLog } from '../../engine/log/read.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { BadInput } from '../checker.ts';

const PARTITION = { topic: 'recorded', partition: 0 };
const FETCH_BYTES = 1_048_576;
const POLL_RECORDS = 500;
const CONTEXT: StepContext = {
  nowUs: 0,
  nowMs: 0,
  draw: () => 0,
  allocate: (sizeBytes) => new Uint8Array(sizeBytes),
  codecs,
  nextConnection: () => 1,
  ...HEALTHY_DISK,
};

/**
 * The records that a consumer receives from the first offset on, as `offset:value`, and the end offset that it sees.
 */
export interface IsolatedRead {
  readonly records: readonly string[];
  readonly endOffset: number;
}

/** Recovers our log from these `.log` files and reads it with our consumer at the given isolation level. */
export function readIsolated(segments: ReadonlyMap<string, Uint8Array>, isolation: string): IsolatedRead {
  const log = committedLog(segments);
  const config = {
    clientId: 'reader',
    bootstrap: [{ host: 'b1', port: 9092 }],
    topic: PARTITION.topic,
    configs: { 'isolation.level': isolation },
  };
  const work: Work = {
    state: copyConsumer(
      consumerClient.init({ config, files: emptyTree(), incarnation: 1, host: 'reader' }, CONTEXT).state,
    ),
    scope: { context: CONTEXT, effects: [] },
  };
  const endOffset = isolation === 'read_committed' ? lastStableOffset(log) : log.highWatermark;
  const part = newPartition(PARTITION, 'fetching');
  const records: string[] = [];
  for (let startOffset = log.logStartOffset; startOffset < endOffset; startOffset = part.position ?? endOffset) {
    const read = readLog(log, { startOffset, maxBytes: FETCH_BYTES, upperBound: endOffset, minOneMessage: true });
    if (read.error !== null) throw new BadInput(read.message);
    part.position = startOffset;
    const fetched = {
      order: 0,
      nextOffset: startOffset,
      batches: read.batches,
      highWatermark: log.highWatermark,
      aborted: abortedTransactions(log, read, startOffset),
    };
    for (const { offset, value } of takeRecords(work, part, fetched, POLL_RECORDS)) records.push(`${offset}:${value}`);
    if (part.position === startOffset) throw new BadInput(`nothing can be read at offset ${startOffset}`);
  }
  return { records, endOffset };
}

function committedLog(segments: ReadonlyMap<string, Uint8Array>): LogState {
  let files = emptyTree();
  for (const [name, bytes] of segments)
    files = replaceFile(files, `${PARTITION.topic}-${PARTITION.partition}/${name}`, bytes);
  const options = {
    ...PARTITION,
    logId: 1,
    config: resolveLogConfig({}, {}),
    cleanShutdown: false,
    recoveryPoint: 0,
    logStartOffset: 0,
  };
  const loaded = loadLog(files, options, { context: CONTEXT, effects: [] });
  if (!loaded.ok) throw new BadInput(loaded.message);
  return updateHighWatermark(loaded.log, loaded.log.logEndOffset);
}
