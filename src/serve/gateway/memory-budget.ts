import { mapValues } from '../../engine/kernel/persistent-map.ts';
import { segmentList } from '../../engine/log/log-state.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import { errorCode } from '../../engine/protocol/errors.ts';
import { makeResponse } from '../../engine/protocol/frames.ts';
import {
  produceResponsePartitionProduceResponse,
  produceResponse,
  produceResponseTopicProduceResponse,
} from '../../engine/protocol/generated/produce-response.ts';
import type { RequestFrameOf, ResponseFrame } from '../../engine/protocol/wire.ts';
import type { World } from '../../engine/world/world-state.ts';

const MIB = 1024 * 1024;
/** The approximate memory that the logs and the invariants need for each batch, in addition to its bytes. */
const BATCH_OVERHEAD_BYTES = 1024;
const MEASURE_INTERVAL_US = 100_000;

/**
 * Limits the memory that stored records take. Appends are added to an estimate, and the logs are measured only when the
 * estimate exceeds the budget. Replicas share their bytes, so a partition counts once.
 */
export class MemoryBudget {
  private readonly world: World;
  private readonly budgetMiB: number;
  private readonly log: (line: string) => void;
  private estimateBytes = 0;
  private isFull = false;
  private nextMeasureUs = 0;

  constructor(world: World, { memoryMiB, log }: { readonly memoryMiB: number; readonly log: (line: string) => void }) {
    this.world = world;
    this.budgetMiB = memoryMiB;
    this.log = log;
  }

  onTrace({ event }: TraceRecord): void {
    if (event.type === 'RecordsAppended' && event.role === 'leader')
      this.estimateBytes += event.sizeBytes + BATCH_OVERHEAD_BYTES;
  }

  /** Returns whether writes must fail now, and logs each change of that. */
  isExhausted(): boolean {
    const budgetBytes = this.budgetMiB * MIB;
    if (this.estimateBytes < budgetBytes) return false;
    if (this.isFull && this.world.nowUs < this.nextMeasureUs) return true;
    this.nextMeasureUs = this.world.nowUs + MEASURE_INTERVAL_US;
    this.estimateBytes = storedBytes(this.world);
    const isFull = this.estimateBytes >= budgetBytes;
    if (isFull && !this.isFull)
      this.log(`${this.message()} Writes fail with KAFKA_STORAGE_ERROR until retention or a deletion frees memory.`);
    else if (this.isFull && !isFull) this.log('Memory has been freed, and writes are accepted again.');
    this.isFull = isFull;
    return isFull;
  }

  /** Returns the response that fails every partition of a Produce request, as a broker with a full disk does. */
  rejection(request: RequestFrameOf<'Produce'>): ResponseFrame {
    const failure = { errorCode: errorCode('KAFKA_STORAGE_ERROR'), baseOffset: -1, errorMessage: this.message() };
    const responses = request.body.topicData.map(({ name, topicId, partitionData }) =>
      produceResponseTopicProduceResponse({
        name,
        topicId,
        partitionResponses: partitionData.map(({ index }) =>
          produceResponsePartitionProduceResponse({ index, ...failure }),
        ),
      }),
    );
    return makeResponse(request, produceResponse({ responses }));
  }

  private message(): string {
    return `The stored records have reached the memory budget of ${this.budgetMiB} MiB.`;
  }
}

function storedBytes(world: World): number {
  const largest = new Map<string, number>();
  for (const { state } of world.runners) {
    const broker = brokerInProcess(state.process.state);
    for (const { key, log } of broker === null ? [] : mapValues(broker.partitions)) {
      const sizeBytes = segmentList(log).reduce(
        (sum, segment) => sum + segment.sizeBytes + segment.batches.length * BATCH_OVERHEAD_BYTES,
        0,
      );
      largest.set(key, Math.max(sizeBytes, largest.get(key) ?? 0));
    }
  }
  return [...largest.values()].reduce((sum, sizeBytes) => sum + sizeBytes, 0);
}
