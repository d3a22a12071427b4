import type { ConfigTexts } from '../../configs/config-def.ts';
import { mapEntries, mapSet } from '../../kernel/persistent-map.ts';
import { resolveLogConfig, type LogConfig } from '../../log/log-config.ts';
import { withLogConfig } from '../../log/log-state.ts';
import { reconfigured } from '../broker-config.ts';
import { copyBroker, type BrokerState } from '../broker-state.ts';
import type { BrokerScope } from '../contract.ts';
import { resizeFetchers } from '../fetcher/resize-fetchers.ts';
import { topicOverrides, withTopicConfig } from '../metadata/topic-configs.ts';
import { withLog } from '../replication/partition.ts';

/** The znode of what the whole cluster is given while it runs (ZooKeeperInternals.DEFAULT_STRING). */
export const CLUSTER_DEFAULT = '<default>';

/** News of one entity's configs: `kind` and `name` as they stand in its path, and all that is stored there now. */
export interface ConfigNews {
  readonly kind: string;
  readonly name: string;
  readonly configs: ConfigTexts;
}

/** What a changed entity means to this broker, from now on and without a restart (ConfigHandler.processConfigChanges). */
export function obeyConfigs(state: BrokerState, news: ConfigNews, scope: BrokerScope): BrokerState {
  if (news.kind === 'topics') return obeyTopic(state, news, scope);
  const isOurs = news.name === CLUSTER_DEFAULT || news.name === String(state.identity.brokerId);
  return news.kind === 'brokers' && isOurs ? obeyBroker(state, news, scope) : state;
}

/** TopicConfigHandler: the logs of the topic go by it, and a controller that may elect unclean leaders from now on looks for partitions without one. */
function obeyTopic(state: BrokerState, { name: topic, configs }: ConfigNews, scope: BrokerScope): BrokerState {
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

/** BrokerConfigHandler: the broker, its controller, and every log whose topic has no value of its own go by it. */
function obeyBroker(state: BrokerState, { name, configs }: ConfigNews, scope: BrokerScope): BrokerState {
  const forAll = name === CLUSTER_DEFAULT;
  const { sources } = state.config;
  const changes = changesBetween(forAll ? sources.dynamicDefaultConfigs : sources.dynamicBrokerConfigs, configs);
  if (changes.length === 0) return state;
  const next = copyBroker(state);
  next.config = reconfigured(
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

/** Logs of one topic, or of all, with what their topic's configs come to now. */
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
  return [...set.map((name) => `${name}=${after[name]}`), ...removed.map((name) => `-${name}`)];
}
