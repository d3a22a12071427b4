import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { consumerOfProgram, producerInProcess } from '../../engine/machine/process-kinds.ts';
import { programOf } from '../../engine/machine/runner.ts';
import {
  consumerOn,
  hasServerFault,
  lastCommit,
  maxDuplicateCount,
  positionOf,
  processings,
  storedRecords,
  timesProcessed,
  tracedMembers,
  type TracedMember,
} from './application-oracle.ts';
import type { Oracle } from './oracle.ts';
import { numbersIn, type Statement } from './statements.ts';
import { hasChanged } from './share-oracle.ts';

/** The topic to which the learners' producer writes. */
const TOPIC = 'orders';

function membersAre(oracle: Oracle, holds: (members: readonly TracedMember[]) => boolean): boolean {
  return hasServerFault(oracle) || holds(tracedMembers(oracle));
}

function owns(oracle: Oracle, host: string, numbers: string): boolean {
  return membersAre(oracle, (members) =>
    members.some(
      ({ clientId, partitions }) =>
        clientId === host && numbersIn(numbers).every((n) => partitions.some((key) => key.endsWith(`-${n}`))),
    ),
  );
}

function hasProcessed(oracle: Oracle, host: string, offset: number): boolean {
  return processings(oracle).some((one) => one.client === host && one.offset === offset);
}

/** Returns whether a group's lag is the sum over all partitions, each from its reader's position or else from the commit. */
function coversEveryPartition(oracle: Oracle, topic: string, groupId: string, lag: number): boolean {
  const hosts = tracedMembers(oracle).flatMap((one) => (one.groupId === groupId ? one.clientId : []));
  const lags = oracle.image.partitions
    .filter((row) => row.topic === topic)
    .map(({ key }) => {
      const { highWatermark } = oracle.logs(key);
      const [position] = hosts.flatMap((host) => positionOf(oracle, host, key) ?? []);
      const from = position ?? lastCommit(oracle, groupId, key) ?? (highWatermark === 0 ? 0 : NaN);
      return Math.max(0, highWatermark - from);
    });
  const total = lags.reduce((sum, one) => sum + one, 0);
  // A read_committed consumer counts up to the last stable offset, and only the learners' output topics have one.
  return topic === TOPIC ? lag === total : lag <= total;
}

/** Statements about applications, anywhere on the page except in Why?. */
export const APPLICATION_STATEMENTS: readonly Statement[] = [
  [
    /Topic (?!already|currently)(\w+) (?:now )?has (\d+) partition/g,
    ({ oracle }, name, count) =>
      oracle.image.topics.some(({ topic, partitionCount }) => topic === name && partitionCount === +count),
  ],
  [
    /Partitions? ((?:\d|, | and )*) (?:is|are) unavailable/g,
    ({ oracle, partition }, numbers) =>
      numbers !== '' && numbersIn(numbers).every((n) => oracle.workingLeader(`${partition.topic}-${n}`) === null),
  ],
  [
    /You killed (\w+-\d+)\./g,
    // A client that was being removed loses its machine too.
    ({ oracle }, host) =>
      oracle.isDown(host) &&
      oracle.trace.findLast((record) => record.host === host && record.event.type.startsWith('Process'))?.event.type ===
        'ProcessKilled',
  ],
  [
    /(\w+-\d+)[\w ]*\. Partitions? ((?:\d|, | and )+) \w+ still assigned/g,
    ({ oracle }, host, numbers) => oracle.status(host) !== 'running' && owns(oracle, host, numbers),
  ],
  [/(\w+-\d+) has partitions? ((?:\d|, | and )+)/g, ({ oracle }, host, numbers) => owns(oracle, host, numbers)],
  [
    /(\w+-\d+) is idle/g,
    ({ oracle }, host) =>
      !oracle.isDown(host) &&
      membersAre(oracle, (all) => all.some((one) => one.clientId === host && one.partitions.length === 0)),
  ],
  [
    /Group (\S+) has no members/g,
    ({ oracle }, id) => membersAre(oracle, (all) => all.every(({ groupId }) => groupId !== id)),
  ],
  [
    /Group (\S+) (is|finished) rebalancing/g,
    ({ oracle }, id, verb) =>
      hasServerFault(oracle) ||
      oracle.trace.findLast(
        ({ event }) =>
          (event.type === 'GroupAssigned' || event.type === 'GroupRebalanceStarted') && event.groupId === id,
      )?.event.type === (verb === 'is' ? 'GroupRebalanceStarted' : 'GroupAssigned'),
  ],
  [
    /Group (\S+) was reset to offset (\d+) of partition (\d+)/g,
    ({ oracle }, id, offset, n) =>
      oracle.image.topics.some(({ topic }) => lastCommit(oracle, id, `${topic}-${n}`) === +offset),
  ],
  [
    /partition (\d+)[^|]* processed offsets? ([\d to]+) again/g,
    ({ oracle }, n, offsets) =>
      numbersIn(offsets).every((offset) =>
        timesProcessed(oracle, (one) => one.key.endsWith(`-${n}`) && one.offset === offset).some((times) => times > 1),
      ),
  ],
  [
    /(\w+-\d+) (?:took over|resumed) partition (\d+)[^|]* skipped offsets? ([\d to]+)/g,
    ({ oracle }, host, n, offsets) =>
      !processings(oracle).some(
        (one) => one.client === host && one.key.endsWith(`-${n}`) && numbersIn(offsets).includes(one.offset),
      ),
  ],
  [
    /waits at offset (\d+)\. (\S+) is at the last stable offset of (\S+)\./g,
    ({ oracle }, offset, host, key) => positionOf(oracle, host, key) === +offset,
  ],
  [
    /(\w+-\d+) now uses acks=(\w+)/g,
    ({ oracle }, host, acks) =>
      [undefined, acks === 'all' ? -1 : +acks].includes(
        producerInProcess(oracle.runner(host).state.process.state)?.settings.acks,
      ),
  ],
  [
    /stored at offsets (\d+) and (\d+) of partition (\d+)/g,
    ({ oracle }, first, second, n) =>
      new Set([first, second].flatMap((offset) => storedRecords(oracle, `${TOPIC}-${n}`)?.get(+offset)?.value ?? []))
        .size < 2,
  ],
  [/next acknowledgment[^|.]* will be lost/g, ({ oracle }) => oracle.runner('producer-1').state.requestFaults !== null],
  [
    /Stored in[| ]+partition (\d+), offset (\d+)/g,
    ({ oracle }, n, offset) =>
      ['hello', 'poison'].includes(storedRecords(oracle, `${TOPIC}-${n}`)?.get(+offset)?.value ?? 'hello'),
  ],
  [
    /offset (\d+)\|Processed by[| ]+([^|]+)/g,
    ({ oracle }, offset, hosts) =>
      hosts
        .split(', ')
        .every(
          (host) =>
            hasProcessed(oracle, host, +offset) || hasChanged(oracle, +offset, { cause: 'accept', clientId: host }),
        ),
  ],
];

/** `name` is a lane's partition, a member's host or a group's topic. */
interface CardSubject {
  readonly oracle: Oracle;
  readonly name: string;
  readonly groupId: string;
}

/** Statements on the cards of the Partitions level, by the kind of card. */
export const TOPIC_CARD_STATEMENTS: Readonly<Record<string, readonly Statement<CardSubject>[]>> = {
  lane: [
    [/high watermark (\d+)/g, ({ oracle, name }, offset) => oracle.logs(name).highWatermark === +offset],
    [/\|(\d+) High watermark/g, ({ oracle, name }, offset) => oracle.logs(name).highWatermark === +offset],
    [/Leader: broker (\d+)/g, ({ oracle, name }, id) => oracle.workingLeader(name) === +id],
    [
      /Leader unavailable|not notified yet|No leader|Being created/g,
      ({ oracle, name }) => oracle.workingLeader(name) === null,
    ],
    [
      /In sync: brokers? ([\d, ]+)/g,
      ({ oracle, name }, ids) =>
        numbersIn(ids).join() ===
        oracle
          .partition(name)
          ?.isr.toSorted((a, b) => a - b)
          .join(),
    ],
    [/No records yet/g, ({ oracle, name }) => oracle.logs(name).highWatermark === 0],
    [
      /([\w-]+): [\w -]+ · Committed offset (\d+)/g,
      ({ oracle, name }, id, offset) => hasServerFault(oracle) || lastCommit(oracle, id, name) === +offset,
    ],
    [
      /: (\w+-\d+)(?: · Committed offset \d+)? · Position (\d+)/g,
      ({ oracle, name }, host, offset) => positionOf(oracle, host, name) === +offset,
    ],
    [
      /Last stable offset (\d+)/g,
      ({ oracle, name }, offset) =>
        +offset < oracle.logs(name).highWatermark && storedRecords(oracle, name)?.get(+offset - 1)?.state !== 'open',
    ],
  ],
  coordinator: [
    [
      /\|Partition[| ]+(\d+)[| ]+(\d+)/g,
      ({ oracle, name, groupId }, n, offset) =>
        hasServerFault(oracle) || lastCommit(oracle, groupId, `${name}-${n}`) === +offset,
    ],
    [
      /(\w+-\d+)(?:’s session| expires in)/g,
      ({ oracle, groupId }, host) =>
        consumerOfProgram(programOf(oracle.runner(host))) === null ||
        membersAre(oracle, (all) => all.some((one) => one.groupId === groupId && one.clientId === host)),
    ],
    [
      /(\w+-\d+) is not a member/g,
      ({ oracle }, host) => membersAre(oracle, (all) => all.every(({ clientId }) => clientId !== host)),
    ],
    [
      /(?:Unassigned|Being assigned)((?:[| ]+\d+(?=\|))+)/g,
      ({ oracle, name, groupId }, numbers) =>
        numbersIn(numbers).every((n) =>
          membersAre(oracle, (all) =>
            all.every((one) => one.groupId !== groupId || positionOf(oracle, one.clientId, `${name}-${n}`) === null),
          ),
        ),
    ],
  ],
  reader: [
    [
      /\|(\d+)\| lag\|/g,
      ({ oracle, name, groupId }, lag) => hasServerFault(oracle) || coversEveryPartition(oracle, name, groupId, +lag),
    ],
    [
      /\|(\d+)\| stored twice/g,
      ({ oracle, name }, count) => hasServerFault(oracle) || +count <= maxDuplicateCount(oracle, name),
    ],
    [
      /\|(\d+) members?\|/g,
      ({ oracle, groupId }, count) =>
        membersAre(oracle, (all) => all.filter((one) => one.groupId === groupId).length === +count),
    ],
    [
      /\|(\d+)\| (processed|twice|repeated|reread)\|/g,
      ({ oracle, name, groupId }, count, what) =>
        timesProcessed(oracle, ({ group, key }) => group === groupId && key.startsWith(`${name}-`)).filter(
          (times) => what === 'processed' || times > 1,
        ).length === +count,
    ],
  ],
  member: [
    [/\|Idle: no partition/g, ({ oracle, name }) => consumerOn(oracle, name)?.partitions.size === 0],
    [/\|(?:Killed|Stopped|Powered off)\|/g, ({ oracle, name }) => oracle.isDown(name)],
    [/Down, but still a member/g, ({ oracle, name }) => oracle.isDown(name) && owns(oracle, name, '')],
    [
      /No longer a member/g,
      ({ oracle, name }) => membersAre(oracle, (all) => all.every(({ clientId }) => clientId !== name)),
    ],
    [
      /Processed offsets? ([\d–]+), no commit/g,
      ({ oracle, name }, offsets) =>
        oracle.isDown(name) && numbersIn(offsets).every((offset) => hasProcessed(oracle, name, offset)),
    ],
    [
      /\|Partition \|(\d+)[| ]+lag \|(\d+)/g,
      ({ oracle, name }, n, lag) => {
        const consumer = consumerOn(oracle, name);
        const key = `${consumer?.config.topic}-${n}`;
        const behind = Math.max(0, oracle.logs(key).highWatermark - (positionOf(oracle, name, key) ?? NaN));
        return consumer?.settings.isolation === 'read_committed' ? +lag <= behind : +lag === behind;
      },
    ],
    [
      /\|Partitions((?:[| ]+\d+(?=\|))+)[| ]+lag \|(\d+)/g,
      ({ oracle, name }, numbers, lag) => {
        const consumer = consumerOn(oracle, name);
        const total = numbersIn(numbers)
          .map((n) => `${consumer?.config.topic}-${n}`)
          .map((key) => Math.max(0, oracle.logs(key).highWatermark - (positionOf(oracle, name, key) ?? NaN)))
          .reduce((sum, one) => sum + one, 0);
        return consumer?.settings.isolation === 'read_committed' ? +lag <= total : +lag === total;
      },
    ],
    [
      /\|(\d+)\| [^|]+\|Processed\|/g,
      ({ oracle, name }, offset) => consumerOn(oracle, name)?.group === null || hasProcessed(oracle, name, +offset),
    ],
    [/\|Processing\|/g, ({ oracle, name }) => consumerOn(oracle, name)?.application.status === 'processing'],
    [
      /Knows of (\d+) partition/g,
      ({ oracle, name }, count) => {
        const consumer = consumerOn(oracle, name);
        return (
          consumer !== null && mapGet(consumer.metadata.topics, consumer.config.topic)?.partitions.length === +count
        );
      },
    ],
  ],
};
