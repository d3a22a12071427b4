/** With fewer batches, three leaders would wait for the producer instead of filling their networks. */
const MIN_BATCHES = 8;
const BATCHES_PER_PARTITION = 3;

/** Returns a `buffer.memory` that does not limit a producer on small machines, and that still drains within seconds. */
export function bufferBytesFor(batchBytes: number, partitionCount = 1): number {
  return batchBytes * Math.max(MIN_BATCHES, BATCHES_PER_PARTITION * partitionCount);
}

/** Returns the `buffer.memory` that has to come with a larger `batch.size`, if the present one would hold too few. */
export function bufferConfigFor(batchBytes: number, bufferBytes: number): Readonly<Record<string, string>> {
  return bufferBytes < BATCHES_PER_PARTITION * batchBytes
    ? { 'buffer.memory': String(bufferBytesFor(batchBytes)) }
    : {};
}
