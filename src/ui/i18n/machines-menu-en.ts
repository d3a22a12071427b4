/** English strings for the menu that shows and changes the limits of a run's machines. */
export const machinesMenuEn = {
  small: 'Small machines',
  limits: {
    networkBytesPerSecond: 'Network, each way',
    diskBytesPerSecond: 'Disk, sequential',
    pageCacheBytes: 'Page cache',
    requestMs: 'Time for each request',
  },
  threads: 'Request threads',
  noLimit: 'No limit',
  standard: 'small machines',
  onPurpose: 'They are small on purpose. Real brokers are hundreds of times faster, and hit the same kinds of limits.',
  replays: 'A change replays this run and your actions on the new machines. The current run stays in Recent runs.',
  threadsAtOnce: 'This sets num.io.threads while the run continues. Kafka can at most halve or double it in one step.',
  fixed: 'The hardware of this run is fixed.',
  fixedByLesson: 'The lesson’s hardware is fixed.',
};
