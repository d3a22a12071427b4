/** The guarantees as clauses, the titles of their counterexamples, and their violations. */
export const guaranteesEn = {
  clauses: {
    'no-loss': 'no acknowledged record is lost',
    'no-duplicates': 'no record is written twice',
    ordered: "each producer's records are in order",
    'no-divergence': 'the in-sync replicas do not diverge',
    'processed-at-least-once': 'no group skips a record',
    'processed-exactly-once': 'no group skips or repeats a record',
  },
  titles: {
    'no-loss': 'An acknowledged record is lost',
    'no-duplicates': 'A record is written twice',
    ordered: 'Records are out of order',
    'no-divergence': 'Replicas diverge',
    'processed-at-least-once': 'A record is skipped',
    'processed-exactly-once': 'A record is not processed exactly once',
  },
  neverArrived: (value: string, key: string) => `${value} was sent to ${key} with acks=0 and never arrived`,
  lost: (value: string, offset: number, key: string) =>
    `${value} was acknowledged at offset ${offset} of ${key}, and is lost`,
  duplicated: (value: string, key: string, first: number, second: number) =>
    `${value} is in ${key} twice, at offsets ${first} and ${second}`,
  reordered: (value: string, other: string, key: string, offset: number, otherOffset: number) =>
    `${value} was sent before ${other}, but follows it in ${key} (offsets ${offset} and ${otherOffset})`,
  diverged: (offset: number, key: string, leader: number, value: string, follower: number, other: string) =>
    `at offset ${offset} of ${key}, broker ${leader} has ${value} and broker ${follower} has ${other}`,
  record: (offset: number, key: string, value: string) => `offset ${offset} of ${key}${value}`,
  repeated: (group: string, record: string) => `Group ${group} processed ${record} more than once`,
  skipped: (group: string, record: string) => `Group ${group} moved past ${record} without processing it`,
  outputRepeated: (value: string, topic: string, group: string, record: string) =>
    `${value} is committed in ${topic} more than once, because group ${group} repeated the output for ${record}`,
  outputMissing: (value: string, topic: string, group: string, record: string) =>
    `${value} is missing from ${topic}, although group ${group} has committed past ${record}`,
};
