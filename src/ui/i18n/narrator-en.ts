/** English strings for the greeting, the narrator, the event log and the stage's screen reader text. */
export const greetingEn = {
  steps: [
    'Records land in the tanks dry, and may still be lost. Water rises over them once they are committed.',
    'Press a broker to stop it, kill it or cut its cable, and watch who leads next.',
    'Drag the line below to go back in time. Whatever puzzles you: ask Why?',
  ] as readonly string[],
  next: 'Next',
  done: 'Got it',
  skip: 'Skip the introduction',
};

export const narratorEn = {
  label: 'Narrator',
  quiet: 'Press play. Whatever is worth a word is told here.',
  nothingNew: 'Nothing new just now. What happened earlier is under Events.',
  why: 'Why?',
  alike: (count: number) => (count === 1 ? 'There was one similar event.' : `There were ${count} similar events.`),
  /** The line break applies where space is short. */
  passedOver: (count: number) => `${count} more\n${count === 1 ? 'event' : 'events'}`,
  passedOverHint: 'while you read: open the log',
  logSubject: 'Kind',
  logMachine: 'Machine',
  logPartition: 'Partition',
  logSearch: 'Search the log',
  anySubject: 'kind',
  anyMachine: 'machine',
  anyPartition: 'partition',
  noneFound: 'No sentence is like that.',
  showAll: 'Show all',
  earlier: (count: number) => `Show ${count} earlier`,
  toMoment: 'Show this moment',
  subjects: {
    machines: 'machines',
    network: 'network',
    disks: 'disks and logs',
    zookeeper: 'ZooKeeper',
    replication: 'leaders and ISR',
    topics: 'topics and configs',
    clients: 'clients',
    groups: 'consumer groups',
    transactions: 'transactions',
  },
  standing: {
    whole: 'All copies are in sync.',
    lost: (count: number) => `${count} acknowledged ${count === 1 ? 'record is' : 'records are'} lost.`,
    undecidable: 'No ZooKeeper majority: nothing can be decided.',
    leaderless: (key: string, isDecidable: boolean) =>
      `${key}: no leader${isDecidable ? ' answers.' : ', none can be chosen.'}`,
    manyLeaderless: (count: number, isDecidable: boolean) =>
      `${count} partitions: no leader${isDecidable ? ' answers.' : ', none can be chosen.'}`,
    belowMinIsr: (what: string, inSync: number, wanted: number) =>
      `${what}: ${inSync} in sync, ${wanted} needed for acks=all.`,
    waiting: (what: string, ids: readonly number[]) =>
      `${what}: commits wait for ${ids.length === 1 ? `broker ${ids[0]}` : `${ids.length} brokers`}.`,
    underReplicated: (what: string, inSync: number, wanted: number) =>
      `${what}: ${inSync} of ${wanted} copies in sync.`,
    partitions: (count: number) => `${count} partitions`,
  },
  stageLabel: 'The partition in words',
  leads: (key: string, broker: number, epoch: number) => `${key}: broker ${broker} leads in epoch ${epoch}.`,
  nobodyLeads: (key: string) => `${key} has no leader.`,
  inSync: (brokers: string) => `In sync: ${brokers}.`,
  committed: (highWatermark: number, end: number) =>
    highWatermark === end
      ? `The log is committed to its end, offset ${end}.`
      : `Records below offset ${highWatermark} are committed; the log ends at ${end}.`,
  brokersDown: (brokers: string) => `Down: ${brokers}.`,
};
