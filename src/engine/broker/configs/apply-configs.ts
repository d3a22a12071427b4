import type { ConfigTexts } from '../../configs/config-def.ts';
import { mapEntries, mapSet } from '../../kernel/persistent-map.ts';
import { resolveLogConfig, type LogConfig } from '../../log/log-config.ts';
import { withLogConfig } from '../../log/log-state.ts';
import { reconfigure } from '../contract/broker-config.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { resizeFetchers } from '../fetcher/resize-fetchers.ts';
import { topicOverrides, withTopicConfig } from '../metadata/topic-configs.ts';
import { withLog } from '../partition/partition.ts';
import type { ConfigChange } from '../../metadata/metadata-delta.ts';
import { HIDDEN, isSecretConfig } from '../../configs/secret-configs.ts';

/** Applies the dynamic configs of a topic or broker without a restart (ConfigHandler.processConfigChanges). */
export function applyConfigs(state: BrokerState, change: ConfigChange, scope: BrokerScope): BrokerState {
  if (change.resource === 'topic') return applyTopicConfigs(state, change, scope);
  if (change.resource === 'group') return applyGroupConfigs(state, change);
  const isOurs = change.brokerId === null || change.brokerId === state.identity.brokerId;
  return isOurs ? applyBrokerConfigs(state, change, scope) : state;
}

/**
 * Applies topic configs to the topic's logs and notifies the controller, which elects leaders for offline partitions if
 * unclean election was just enabled (TopicConfigHandler).
 */
function applyTopicConfigs(
  state: BrokerState,
  { topic, configs }: Extract<ConfigChange, { resource: 'topic' }>,
  scope: BrokerScope,
): BrokerState {
  const changes = changesBetween(topicOverrides(state.topicConfigs, topic), configs);
  const next = copyBroker(state);
  next.topicConfigs = withTopicConfig(state.topicConfigs, topic, configs);
  const result = withLogConfigs(next, topic);
  if (changes.length > 0)
    scope.effects.push({
      type: 'trace',
      event: { type: 'TopicConfigChanged', brokerId: state.identity.brokerId, topic, changes },
    });
  scope.effects.push({
    type: 'topicConfigured',
    topic,
    uncleanElection: configs['unclean.leader.election.enable']?.trim().toLowerCase() === 'true',
  });
  return result;
}

/**
 * Applies broker configs to the broker, its controller and every log whose topic does not override them
 * (BrokerConfigHandler).
 */
function applyBrokerConfigs(
  state: BrokerState,
  { brokerId, configs }: Extract<ConfigChange, { resource: 'broker' }>,
  scope: BrokerScope,
): BrokerState {
  const forAll = brokerId === null;
  const { sources } = state.config;
  const changes = changesBetween(forAll ? sources.dynamicDefaultConfigs : sources.dynamicBrokerConfigs, configs);
  if (changes.length === 0) return state;
  const next = copyBroker(state);
  next.config = reconfigure(
    state.config,
    forAll ? { dynamicDefaultConfigs: configs } : { dynamicBrokerConfigs: configs },
  );
  scope.effects.push({
    type: 'trace',
    event: { type: 'BrokerConfigChanged', brokerId: state.identity.brokerId, forAll, changes },
  });
  scope.effects.push({ type: 'configured', configs: next.config.texts });
  const obeying = withLogConfigs(next, null);
  return next.config.numReplicaFetchers === state.config.numReplicaFetchers ? obeying : resizeFetchers(obeying, scope);
}

/** Stores a group's configs, which apply from each member's next heartbeat (GroupConfigHandler). */
function applyGroupConfigs(
  state: BrokerState,
  { groupId, configs }: Extract<ConfigChange, { resource: 'group' }>,
): BrokerState {
  const next = copyBroker(state);
  next.groupCoordinator = {
    ...state.groupCoordinator,
    configs: mapSet(state.groupCoordinator.configs, groupId, configs),
  };
  return next;
}

/** Recomputes the log configs of one topic, or of all topics if `topic` is null. */
function withLogConfigs(state: BrokerState, topic: string | null): BrokerState {
  const resolved = new Map<string, LogConfig>();
  const configOf = (name: string): LogConfig => {
    const known = resolved.get(name) ?? resolveLogConfig(state.config.texts, topicOverrides(state.topicConfigs, name));
    resolved.set(name, known);
    return known;
  };
  const next = copyBroker(state);
  for (const [key, partition] of mapEntries(state.partitions)) {
    if (topic !== null && partition.topic !== topic) continue;
    next.partitions = mapSet(
      next.partitions,
      key,
      withLog(partition, withLogConfig(partition.log, configOf(partition.topic))),
    );
  }
  for (const [dir, log] of mapEntries(state.idleLogs)) {
    if (topic === null || log.topic === topic)
      next.idleLogs = mapSet(next.idleLogs, dir, withLogConfig(log, configOf(log.topic)));
  }
  return next;
}

function changesBetween(before: ConfigTexts, after: ConfigTexts): readonly string[] {
  const set = Object.keys(after).filter((name) => after[name] !== before[name]);
  const removed = Object.keys(before).filter((name) => after[name] === undefined);
  return [
    ...set.map((name) => `${name}=${isSecretConfig(name) ? HIDDEN : after[name]}`),
    ...removed.map((name) => `-${name}`),
  ];
}
