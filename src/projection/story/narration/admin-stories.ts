import { isServing } from '../../leading-replica.ts';
import { brokerById, partitionsByKey, replicaOn } from '../../lookup.ts';
import { offsetRange, partitionName } from '../../narration/format.ts';
import { offsetResetIn } from '../../processing/incidents.ts';
import { hasQuorum, type PartitionView, type View } from '../../view.ts';
import {
  ended,
  eventSince,
  important,
  isConfirmed,
  namesOf,
  waiting,
  type Action,
  type ActionStory,
  type CommandOf,
  type Progress,
} from './action-story.ts';
import { effectsOf, partitionStatesOf } from './cluster-effects.ts';

/** Returns a story that waits for Kafka's response first. `decider` is the server that handles the request. */
function adminStory<Command>(
  decider: 'controller' | 'configs' | 'coordinator' | 'leader' | 'replica',
  { cause, progress }: ActionStory<Command>,
): ActionStory<Command> {
  return {
    cause,
    progress: (action) => {
      const { view } = action;
      const { awaited } = action.strings.admin;
      if (isConfirmed(action)) return progress(action);
      if (!view.brokers.some(({ process }) => isServing(process))) return important(awaited.noBroker);
      if (decider !== 'controller' && decider !== 'configs') return important(awaited[decider]);
      if (!hasQuorum(view.quorum)) return important(awaited.noQuorum);
      // With ZooKeeper, any broker writes configs itself.
      return important(awaited[view.run.mode === 'kraft' ? 'controller' : decider]);
    },
  };
}

function partitionsOf({ partitions }: View, topic: string): PartitionView[] {
  return partitions.filter((row) => row.topic === topic);
}

/** Waits until the leaders of a topic's new partitions know their roles. */
function awaitedLeaders({ view, strings }: Action<unknown>, topic: string): Progress | null {
  const { electing } = partitionStatesOf(view);
  const isPending = partitionsOf(view, topic).some(({ key, leader }) => leader === null || electing.includes(key));
  return isPending ? important(strings.admin.awaited.leaders) : null;
}

export const createTopicStory = adminStory<CommandOf<'createTopic'>>('controller', {
  cause: ({ commands, strings }) => strings.admin.createTopic.cause(commands.map(({ topic }) => topic)),
  progress: (action) => {
    const { topic } = action.command;
    const partitions = partitionsOf(action.view, topic);
    const outcome = action.strings.admin.createTopic.outcome(
      topic,
      partitions.length,
      partitions[0]?.replicas.length ?? 0,
    );
    return awaitedLeaders(action, topic) ?? ended(outcome);
  },
});

/** The clients' metadata and the rebalance that follow one click share the outcome's headline. */
export const createPartitionsStory = adminStory<CommandOf<'createPartitions'>>('controller', {
  cause: ({ view, command: { topic, totalCount }, strings }) =>
    strings.admin.createPartitions[totalCount < partitionsOf(view, topic).length ? 'fewer' : 'more'](topic),
  progress: ({ view, command: { topic }, strings, events }) => {
    const texts = strings.admin.createPartitions;
    const keys = partitionsOf(view, topic).map(({ key }) => key);
    const lacksSome = (known: readonly string[]): boolean => {
      const { length } = known.filter((key) => keys.includes(key));
      return length > 0 && length < keys.length;
    };
    const groups = view.groups.filter(({ groupId }) =>
      view.consumers.some((row) => row.topic === topic && row.group === groupId),
    );
    const unaware = [
      ...view.producers.filter(({ leaders }) => lacksSome(leaders.map(({ key }) => key))),
      ...groups
        .filter(
          ({ state, members }) => state === 'Stable' && lacksSome(members.flatMap(({ assignment }) => assignment)),
        )
        .filter(
          ({ groupId }) => !events.some(({ event }) => event.type === 'GroupAssigned' && event.groupId === groupId),
        )
        .flatMap(({ members }) => members.filter(({ isLeader }) => isLeader)),
    ].map(({ host }) => host);
    const rebalancing = groups.find(({ state }) => state.endsWith('Rebalance'));
    const afterMetadata = rebalancing === undefined ? texts.settled : texts.rebalancing(rebalancing.groupId);
    const detail = unaware.length > 0 ? texts.awaitsMetadata(unaware) : afterMetadata;
    return { ...ended({ headline: texts.outcome(topic, keys.length), detail }), isImportant: true };
  },
});

export const deleteTopicStory = adminStory<CommandOf<'deleteTopic'>>('controller', {
  cause: ({ command, strings }) => strings.admin.deleteTopic.cause(command.topic),
  progress: ({ view, command: { topic }, strings }) => {
    const texts = strings.admin.deleteTopic;
    const deletion = view.topics.find((row) => row.topic === topic)?.deletion ?? null;
    return deletion === null ? { ...ended(texts.outcome(topic)), isImportant: true } : waiting(texts.awaited);
  },
});

export const alterConfigStory = adminStory<CommandOf<'alterConfig'>>('configs', {
  cause: (action) => action.strings.admin.alterConfig.cause(changedNames(action.command)),
  progress: (action) => {
    const { topic, group, broker, set = {} } = action.command;
    const { admin, names } = action.strings;
    const { owners, outcome, meanings, applied } = admin.alterConfig;
    const ofBrokers = typeof broker === 'number' ? names.broker(broker) : owners.allBrokers;
    const ofOthers = group === undefined ? ofBrokers : owners.group(group);
    const changed = changedNames(action.command);
    const [name = ''] = changed;
    // An earlier request that was delayed can be applied after this one.
    const value = action.view.topics.find((row) => row.topic === topic)?.configs[name] ?? set[name];
    const setting = changed.length === 1 && name in set ? `${name}=${value}` : null;
    const meaning = changed.length === 1 ? new Map(Object.entries(meanings)).get(name) : undefined;
    return ended({
      headline: outcome(topic === undefined ? ofOthers : owners.topic(topic), setting),
      detail: [meaning ?? applied, ...effectsOf(action)].join(' '),
    });
  },
});

function changedNames({ set = {}, remove = [], append = {}, subtract = {} }: CommandOf<'alterConfig'>): string[] {
  return [...Object.keys({ ...set, ...append, ...subtract }), ...remove];
}

export const alterClientQuotasStory = adminStory<CommandOf<'alterClientQuotas'>>('configs', {
  cause: ({ strings }) => strings.admin.alterClientQuotas.cause,
  progress: ({ command: { clientId = null, producerByteRate, consumerByteRate }, strings }) => {
    const texts = strings.admin.alterClientQuotas;
    const setsAny = typeof producerByteRate === 'number' || typeof consumerByteRate === 'number';
    return ended(setsAny ? texts.set(clientId) : texts.removed(clientId));
  },
});

export const reassignStory = adminStory<CommandOf<'alterPartitionReassignments'>>('controller', {
  cause: ({ command, commands, strings: { admin } }) =>
    admin.reassign[command.replicas === null ? 'cancelling' : 'cause'](commands.map(partitionName)),
  progress: (action) => {
    const { view, commands, command } = action;
    const texts = action.strings.admin.reassign;
    const rows = commands.flatMap((target) => partitionsByKey(view.partitions).get(partitionName(target)) ?? []);
    const moving = rows.find(({ adding, removing }) => adding.length + removing.length > 0);
    if (moving !== undefined) {
      const behind = moving.replicas.filter((id) => moving.adding.includes(id) && !moving.isr.includes(id));
      return important(behind.length === 0 ? texts.finishing : texts.copying(behind.map(action.strings.names.broker)));
    }
    const last = rows.at(-1);
    const hosts = (last?.replicas ?? []).flatMap((id) => brokerById(view, id)?.host ?? []);
    const headline = (command.replicas === null ? texts.cancelled : texts.outcome)(commands.map(partitionName));
    const detail = [texts.replicas(partitionName(command), namesOf(action, hosts)), ...effectsOf(action)].join(' ');
    return awaitedLeaders(action, command.topic) ?? { ...ended({ headline, detail }), isImportant: true };
  },
});

export const electLeadersStory = adminStory<CommandOf<'electLeaders'>>('controller', {
  cause: ({ command, strings }) => strings.admin.elect.cause[command.electionType],
  progress: (action) => {
    const { elect } = action.strings.admin;
    const headline = eventSince(action, 'LeaderElected') === undefined ? elect.unchanged : elect.outcome;
    return awaitedLeaders(action, action.command.topic) ?? ended({ headline, detail: effectsOf(action).join(' ') });
  },
});

export const fetchRecordsStory = adminStory<CommandOf<'fetchRecords'>>('replica', {
  cause: ({ command, strings }) => strings.admin.fetchRecords.cause(command.offset, command.broker),
  progress: ({ command, commandIds, events, strings }) => {
    const [result] = events.flatMap(({ event }) =>
      event.type === 'CommandDone' && event.commandId === commandIds.at(-1) ? [event.result] : [],
    );
    const offsets = result?.kind === 'fetched' ? result.offsets : null;
    const { fetched, nothing } = strings.admin.fetchRecords;
    return ended(offsets === null ? nothing(command.offset) : fetched(offsetRange(offsets.first, offsets.last + 1)));
  },
});

export const deleteRecordsStory = adminStory<CommandOf<'deleteRecords'>>('leader', {
  cause: ({ command, strings }) => strings.admin.deleteRecords.cause(partitionName(command)),
  progress: ({ view, command, strings }) => {
    const key = partitionName(command);
    const leader = replicaOn(brokerById(view, partitionsByKey(view.partitions).get(key)?.leader ?? null), key);
    return ended(strings.admin.deleteRecords.outcome(key, leader?.logStartOffset ?? command.beforeOffset));
  },
});

export const resetOffsetsStory = adminStory<CommandOf<'resetOffsets'>>('coordinator', {
  cause: ({ command, strings }) => strings.admin.resetOffsets.cause(command.group),
  progress: ({ command, events, strings }) => {
    const reset = events.flatMap(({ event }) => offsetResetIn(event) ?? []).at(-1);
    return ended(strings.admin.resetOffsets.outcome(command.group, partitionName(command), reset?.offset ?? null));
  },
});

type GroupType = 'deleteGroup' | 'alterShareGroupOffsets' | 'deleteShareGroupOffsets';

export const groupStory = adminStory<CommandOf<GroupType>>('coordinator', {
  cause: ({ command, strings }) => strings.admin[command.type].cause(command.group),
  progress: ({ command, strings }) => ({
    ...ended(strings.admin[command.type].outcome(command.group)),
    isImportant: true,
  }),
});

export const updateFeaturesStory = adminStory<CommandOf<'updateFeatures'>>('controller', {
  cause: ({ strings }) => strings.admin.updateFeatures.cause,
  progress: ({ command, strings }) => ended(strings.admin.updateFeatures.outcome(command.levels)),
});

export const unregisterBrokerStory = adminStory<CommandOf<'unregisterBroker'>>('controller', {
  cause: ({ command, strings }) => strings.admin.unregisterBroker.cause(command.brokerId),
  progress: (action) =>
    ended({
      headline: action.strings.admin.unregisterBroker.outcome(action.command.brokerId),
      detail: effectsOf(action).join(' '),
    }),
});

export const voterStory = adminStory<CommandOf<'addRaftVoter' | 'removeRaftVoter'>>('controller', {
  cause: ({ strings }) => strings.admin.voters.cause,
  progress: ({ command, strings }) => ended(strings.admin.voters[command.type](command.controllerId)),
});
