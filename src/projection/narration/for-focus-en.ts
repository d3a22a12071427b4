import { say, span } from './sentence.ts';

/** English sentences that the narrator adds about the partition in focus and about commands. */
export const forFocusEn = {
  lostLeader: (key: string) => say`${key} ${span('out', 'lost its leader')}.`,
  killed: (brokerId: number | string) => say`Broker ${brokerId} was ${span('out', 'killed')} (SIGKILL): `,
  retrying: (producer: string) => say` ${producer} cannot reach it and is retrying.`,
  morePartitions: (count: number) => `${count} more partitions`,
  alsoLeft: (names: string, brokerCount: number) =>
    say` ${brokerCount === 1 ? 'It' : 'They'} also left the ISR for ${names}.`,
  alsoJoined: (names: string, brokerCount: number) =>
    say` ${brokerCount === 1 ? 'It' : 'They'} also joined the ISR for ${names}.`,
  alsoUnchanged: (names: string) => say` The ISR for ${names} is also unchanged.`,
  alsoChanged: (names: string) => say` The ISR for ${names} also changed.`,
  commandRejected: (error: string) => say`The command was rejected: ${span('out', error)}.`,
};
