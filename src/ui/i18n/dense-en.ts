/** English strings for the dense layout of large clusters. */
export const denseEn = {
  catchingUp: 'catching up',
  lags: 'lags',
  counts: ({ leaders, inSync, out }: { readonly leaders: number; readonly inSync: number; readonly out: number }) =>
    `It leads ${leaders} ${leaders === 1 ? 'partition' : 'partitions'}, is in sync for ${inSync} and out of sync for ${out}.`,
  replicas: (broker: string, count: number, chosen: string | null) =>
    `Replicas of ${broker}: ${count}. ${chosen === null ? 'Arrow keys choose one.' : `${chosen} is chosen. Press for its menu.`}`,
  bar: 'one bar is one replica: water, then dry',
  barShort: 'a replica: water, then dry',
  cell: 'one cell is one replica',
  cellShort: 'a replica in sync',
  striped: 'striped: out of ISR',
  hollow: 'hollow: out of ISR',
  grey: 'grey: broker down, its disk kept',
  greyShort: 'broker down',
  matrix: 'Fetch between brokers',
  matrixNote: 'A row copies from a column.',
  matrixCaption: 'Replication: the broker of a row copies from that of a column.',
  matrixAria: (pairs: number, behind: number, cut: number) =>
    `Who copies from whom: ${pairs} pairs of brokers, ${behind} of them out of sync, ${cut} cables cut.`,
  pair: (follower: number, leader: number, count: number) =>
    `Broker ${follower} copies ${count} partitions from broker ${leader}`,
  pairBehind: (count: number) => `${count} out of sync`,
};
