/** English strings for the dialog that sets a client's quota. */
export const quotaEn = {
  open: 'Quota…',
  title: (clientIds: readonly string[]) =>
    clientIds.length === 1 ? `Quota for client id ${clientIds[0]}` : `Quota for ${clientIds.length} client ids`,
  eachOf: (clientIds: string) => `A quota belongs to a client id, not to a group. Each of these gets it: ${clientIds}.`,
  hint: 'Bytes per second on each broker. A client that exceeds it is delayed, and gets no error.',
  current: (bytesPerSecond: string) => `The quota is now ${bytesPerSecond} bytes per second.`,
  byDefault: (bytesPerSecond: string) => `The default quota of ${bytesPerSecond} bytes per second applies now.`,
  mixed: 'These client ids have different quotas now.',
  none: 'There is no quota now.',
  noClient: 'This client no longer exists.',
  invalid: 'Enter a whole number of bytes per second, from 1 to 1,000,000,000,000.',
  apply: 'Apply',
  remove: 'Remove quota',
};
