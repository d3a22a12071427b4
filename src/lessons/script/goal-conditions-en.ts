import type { SlotName } from './slots.ts';

export type SlotWords = Readonly<Record<SlotName, string>>;

/** The goal menus' conditions as clauses. */
export const goalConditionsEn = {
  clauses: {
    leader: ({ broker, partition }: SlotWords) => `broker ${broker} is the leader of ${partition}`,
    otherLeader: ({ partition, broker }: SlotWords) => `${partition} has a leader other than broker ${broker}`,
    noLeader: ({ partition }: SlotWords) => `${partition} has no leader`,
    inIsr: ({ broker, partition }: SlotWords) => `broker ${broker} is in the ISR of ${partition}`,
    outOfIsr: ({ broker, partition }: SlotWords) => `broker ${broker} is not in the ISR of ${partition}`,
    isrSize: ({ partition, count }: SlotWords) => `the ISR of ${partition} has size ${count}`,
    available: ({ partition }: SlotWords) => `${partition} can be read`,
    unavailable: ({ partition }: SlotWords) => `${partition} is unavailable`,
    writable: ({ partition }: SlotWords) => `${partition} accepts writes with acks=all`,
    unwritable: ({ partition }: SlotWords) => `${partition} accepts no writes with acks=all`,
    running: ({ machine }: SlotWords) => `${machine} is running`,
    registered: ({ broker }: SlotWords) => `the controller considers broker ${broker} alive`,
    lagAtLeast: ({ group, count }: SlotWords) => `the lag of group ${group} is at least ${count}`,
    lagAtMost: ({ group, count }: SlotWords) => `the lag of group ${group} is at most ${count}`,
    topicSetting: ({ topic, config, value }: SlotWords) => `topic ${topic} has ${config}=${value}`,
    clientSetting: ({ client, config, value }: SlotWords) => `${client} has ${config}=${value}`,
    lost: () => 'an acknowledged record is lost',
    noneLost: () => 'no acknowledged record is lost',
    repeated: ({ group }: SlotWords) => `group ${group} has processed a record twice`,
    noneRepeated: ({ group }: SlotWords) => `group ${group} has processed no record twice`,
    skipped: ({ group }: SlotWords) => `group ${group} has skipped a record`,
    storedTwice: ({ partition }: SlotWords) => `${partition} stores a value twice`,
  },
  and: ', and ',
  servers: { b: 'broker', c: 'controller', zk: 'ZooKeeper server' },
  instructions: 'Reach the goal.',
};
