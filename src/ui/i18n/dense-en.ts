import { pluralize } from '../../projection/words-en.ts';

/** English strings for the dense layout of large clusters. */
export const denseEn = {
  catchingUp: 'catching up',
  lags: 'lags',
  counts: ({ leaders, inSync, out }: { readonly leaders: number; readonly inSync: number; readonly out: number }) =>
    `Leader of ${pluralize(leaders, 'partition')}, in sync for ${inSync} and out of sync for ${out}.`,
  replicas: (broker: string, count: number, chosen: string | null) =>
    `Replicas of ${broker}: ${count}. ${chosen === null ? 'Use the arrow keys to select one.' : `${chosen} is selected. Press to open its menu.`}`,
  bar: 'each bar is a replica: blue is committed',
  barShort: 'replica: blue is committed',
  cell: 'each cell is a replica',
  cellShort: 'in-sync replica',
  striped: 'striped: out of ISR',
  hollow: 'hollow: out of ISR',
  grey: 'grey: broker down, disk intact',
  greyShort: 'broker down',
  matrix: 'Fetch between brokers',
  matrixNote: 'Rows fetch from columns.',
  matrixCaption: 'Replication: the broker in each row fetches from the broker in each column.',
  matrixAria: (pairs: number, behind: number, cut: number) =>
    `Replication between brokers: ${pairs} pairs, ${behind} out of sync, ${cut} network links cut.`,
  pair: (follower: number, leader: number, count: number) =>
    `Broker ${follower} replicates ${count} partitions from broker ${leader}`,
  pairBehind: (count: number) => `${count} out of sync`,
};
