const grouped = (count: number): string => count.toLocaleString('en');

/** English strings for the comparison of the codecs. */
export const codecComparisonEn = {
  label: 'Comparison of the codecs',
  sample: 'Data to compress',
  samples: { json: 'JSON', logs: 'Log lines', random: 'Random bytes', own: 'Your text' },
  back: 'Back to the producer',
  firstRecord: 'First record',
  own: {
    label: 'Text to compress',
    placeholder: 'Type or paste some lines',
    rule: 'Each line is one record.',
    empty: 'There is nothing to compress yet.',
    hasRoom: 'The batch has room for more.',
    overflows: (count: number) =>
      count === 1 ? 'The batch holds only the first line.' : `The batch holds the first ${grouped(count)} lines.`,
    truncated: (length: number) => `Only the first ${grouped(length)} characters are kept.`,
  },
  codec: 'Codec',
  single: 'One record',
  singleNote: 'in its own batch',
  full: 'A full batch',
  partial: 'All your lines',
  recordCount: (count: number) => (count === 1 ? '1 record' : `${grouped(count)} records`),
  run: 'In this run',
  runNote: 'without headers',
  nothingYet: 'No batch yet',
  cpu: 'CPU time',
  cpuNote: 'estimated',
  cpuCost: (micros: number) => `${micros} µs per KiB`,
  bytes: (count: number) => `${grouped(count)} B`,
  shareOf: (percent: string, bytes: number) => `${percent} of ${grouped(bytes)} B`,
  perRecord: (bytes: number) => `${grouped(bytes)} B per record`,
  legend: {
    header: (bytes: number) => `Batch header, ${bytes} B`,
    records: 'Records',
    plain: 'Size without compression (100%)',
  },
  sources:
    'Each batch is actually encoded to find its size. CPU time is not measured here. It comes from the compression speeds in the codecs’ own benchmarks, and ignores the data.',
  hardwareSources:
    'Each batch is actually encoded to find its size. CPU time is that of this cluster’s machines, and ignores the data. A codec that they do not limit shows an estimate.',
  reports: {
    headlines: {
      json: 'This JSON record does not shrink alone, but a full batch does.',
      logs: 'This log line does not shrink alone, but a full batch does.',
      random: 'Even a full batch of random bytes hardly shrinks.',
      own: 'Each codec gets the same batch of your lines.',
    },
    repetition: 'A codec looks for repetition within one batch, and the records of a batch share one header.',
    noRepetition:
      'Like encrypted data, they have no repetition. Only the few bytes that Kafka adds to each record can shrink.',
    codecs: {
      none: 'Without a codec, a batch keeps its size and costs no time to compress.',
      gzip: 'gzip favors size, and takes the most CPU time.',
      snappy: 'snappy favors speed over size.',
      lz4: 'lz4 favors speed, and takes the least CPU time of the four.',
      zstd: 'zstd favors size, and takes far less CPU time than gzip.',
    },
  },
};
