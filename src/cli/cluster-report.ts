import type { Scenario } from '../engine/world/scenario.ts';
import type { ImportNote } from '../kafka-tools/import/import-notes.ts';
import { projectView } from '../projection/cluster/project.ts';
import type { View } from '../projection/view.ts';
import { newPlayer, playUntil, type Player } from '../runtime/in-process/player.ts';
import { openingTimeOf } from '../scenario/built-in/opening-time.ts';

/** How long groups may take to form after a scenario opens. An imported plan starts later than this. */
const GROUP_WAIT_MS = 15_000;

type BrokerIds = readonly number[];

/** The output of `highwater import --json`, except for the notes. */
export interface ClusterReport {
  readonly brokers: BrokerIds;
  readonly liveBrokers: BrokerIds;
  /** The node ids of the controllers. This and the ELR fields exist only in KRaft mode. */
  readonly controllers?: readonly number[];
  readonly topics: Readonly<Record<string, TopicReport>>;
  readonly groups: Readonly<Record<string, { readonly members: number; readonly topics: readonly string[] }>>;
  /** The reassignments that the scenario starts after it opens. */
  readonly moves: readonly { readonly topic: string; readonly partition: number; readonly replicas: BrokerIds }[];
}

interface TopicReport {
  readonly partitionCount: number;
  readonly configs: Readonly<Record<string, string>>;
  readonly partitions: readonly {
    readonly partition: number;
    /** -1 if there is no leader. */
    readonly leader: number;
    readonly replicas: BrokerIds;
    readonly isr: BrokerIds;
    readonly elr?: BrokerIds;
    readonly lastKnownElr?: BrokerIds;
  }[];
}

/** Plays a scenario until it opens and reports its cluster, with the broker ids from before any renumbering. */
export function reportCluster(scenario: Scenario, notes: readonly ImportNote[]): ClusterReport {
  const renumbered = notes.find((note) => note.type === 'brokersRenumbered');
  const original = (id: number): number => renumbered?.from[renumbered.to.indexOf(id)] ?? id;
  const openMs = openingTimeOf(scenario) / 1000;
  const player = newPlayer(scenario);
  const view = viewAt(player, openMs);
  const topics = view.topics
    .filter(({ internal }) => !internal)
    .map(({ topic, configs }): [string, TopicReport] => {
      const partitions = view.partitions
        .filter((row) => row.topic === topic)
        .map(({ partition, leader, replicas, isr, elr, lastKnownElr = [] }) => ({
          partition,
          leader: original(leader ?? -1),
          replicas: replicas.map(original),
          isr: isr.map(original),
          ...(elr === undefined ? {} : { elr: elr.map(original), lastKnownElr: lastKnownElr.map(original) }),
        }))
        .sort((a, b) => a.partition - b.partition);
      return [topic, { partitionCount: partitions.length, configs, partitions }];
    });
  const hasGroups = view.consumers.some(({ group }) => group !== null);
  const groups = (hasGroups ? viewAt(player, openMs + GROUP_WAIT_MS) : view).groups.map(
    ({ groupId, members, offsets }) =>
      [groupId, { members: members.length, topics: [...new Set(offsets.map(({ topic }) => topic))] }] as const,
  );
  return {
    brokers: view.brokers.map(({ brokerId }) => original(brokerId)),
    liveBrokers: view.metadata.liveBrokers.map(original),
    ...(view.run.mode === 'kraft' ? { controllers: view.quorum.servers.map(({ serverId }) => serverId) } : {}),
    topics: Object.fromEntries(topics),
    groups: Object.fromEntries(groups),
    moves: scenario.commands.flatMap(({ atMs, command }) =>
      atMs > openMs && command.type === 'alterPartitionReassignments' && command.replicas !== null
        ? [{ topic: command.topic, partition: command.partition, replicas: command.replicas.map(original) }]
        : [],
    ),
  };
}

/** Plays up to a time and returns what the page would show then. */
export function viewAt(player: Player, atMs: number): View {
  playUntil(player, atMs);
  return projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
}
