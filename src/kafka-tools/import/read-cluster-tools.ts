import { findConfig } from '../../engine/configs/config-tables.ts';
import { isSupportedConfig } from '../../engine/configs/supported-configs.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import { DescriptionError } from './described-cluster.ts';
import { parseConfigs, parseTopicName } from './read-topics.ts';

const QUORUM_FIELD =
  /^(?:ClusterId|LeaderId|LeaderEpoch|HighWatermark|MaxFollowerLag(?:TimeMs)?):|^NodeId\s.*\sStatus$/;
const QUORUM_MEMBERS = /^(?:Current)?(Voters|Observers):\s*(\[.*)/;
const QUORUM_ROW = /^(\d{1,10})\s.*\s(Leader|Follower|Observer)$/;
const BROKER = /^\S+ \(id: (\d{1,10}) rack: (.*?)(?: isFenced: (true|false))?\)(?: ->.*)?$/;
const API_VERSION = /^\w+\(\d+\): (?:\d|UNSUPPORTED)|^\)$/;
const CONFIGS_HEADING = /^(?:(Dynamic|All|Default) c|C)onfigs for ([a-z-]+) (?:in the cluster|'?(\S+?)'?) are:?(.*)/;
const CONFIG = /^([\w.-]+)=(.*?) sensitive=(true|false)(?: synonyms=\{(\w*))?/;

export interface ClusterOutputParser {
  /** Consumes a line. Returns true if it belongs to the output of one of these tools. */
  take(line: string, number: number): boolean;
  /** Returns the brokers that answered. Throws if the output ended within a list. */
  finish(): readonly number[];
}

/** Creates a parser for `kafka-metadata-quorum describe`, `kafka-broker-api-versions` and `kafka-configs --describe`. */
export function createClusterOutputParser(declared: DeclaredCluster): ClusterOutputParser {
  const live: number[] = [];
  const takeConfigs = createConfigsParser(declared);
  let wrapped = { text: '', line: 0 };
  const takeMembers = (role: string, ids: readonly number[]): void => {
    declared.mode = 'kraft';
    if (role.startsWith('Observer')) {
      for (const id of ids) declared.nodes.push({ id, isListed: false, configs: {} });
      if (ids.length > 0) declared.hasObservers = true;
    } else declared.voters = [...new Set([...(declared.voters ?? []), ...ids])];
  };
  return {
    take: (line, number) => {
      const text = wrapped.text + line.trim();
      const [, role = '', members] = QUORUM_MEMBERS.exec(text) ?? [];
      if (members !== undefined) {
        const isOpen = members.split('[').length > members.split(']').length;
        wrapped = isOpen ? { text: text.slice(0, 20_000), line: wrapped.line || number } : { text: '', line: 0 };
        const ids = members.matchAll(members.includes('id') ? /\bid"? ?[:=] ?(\d{1,10})/g : /(\d{1,10})(?=[\d, ]*\])/g);
        if (!isOpen)
          takeMembers(
            role,
            [...ids].map(([, id]) => Number(id)),
          );
        if (role === 'Voters' && /"directoryId": ?"(?!A{22})[\w-]{22}/.test(members)) declared.isDynamicQuorum = true;
        return true;
      }
      const [, member, status = ''] = QUORUM_ROW.exec(text) ?? [];
      if (member !== undefined) takeMembers(status, [Number(member)]);
      const [, id, rack = '', isFenced] = BROKER.exec(text) ?? [];
      if (id !== undefined) {
        declared.nodes.push({
          id: Number(id),
          isListed: true,
          configs: rack === 'null' ? {} : { 'broker.rack': rack },
        });
        if (isFenced !== 'true' && !text.includes('-> ERROR')) live.push(Number(id));
      }
      return (
        (member ?? id) !== undefined || QUORUM_FIELD.test(text) || API_VERSION.test(text) || takeConfigs(text, number)
      );
    },
    finish: () => {
      if (wrapped.text !== '') throw new DescriptionError(wrapped.line, 'the list of nodes has no closing "]"');
      return live;
    },
  };
}

function createConfigsParser(declared: DeclaredCluster): ClusterOutputParser['take'] {
  let configs: Record<string, string> | null = null;
  let owner: 'topic' | 'broker' = 'topic';
  return (text, line) => {
    const [, scope, type, entity = '', inline = ''] = CONFIGS_HEADING.exec(text) ?? [];
    if (type !== undefined) {
      configs = /^(?:topic|broker)s?$/.test(type) ? {} : null;
      if (configs === null) return false;
      owner = type.startsWith('topic') ? 'topic' : 'broker';
      if (owner === 'topic') declared.topics.push({ topic: parseTopicName(entity, line), configs });
      else if (!/^\d{1,10}$/.test(entity)) configs = declared.clusterConfigs;
      else
        declared.nodes.push({
          id: Number(entity),
          isListed: false,
          ...(scope === 'All' ? { configs } : { configs: {}, dynamicConfigs: configs }),
        });
      Object.assign(configs, parseConfigs(inline.trim()));
      return true;
    }
    const [, name, value = '', sensitive, source = ''] = CONFIG.exec(text) ?? [];
    if (name === undefined || configs === null) return false;
    // `--all` also prints hundreds of defaults. Those that verdicts name still count as stated.
    const isDefault =
      ['', 'DEFAULT_CONFIG'].includes(source) &&
      (!isSupportedConfig(owner, name, '4.4') || findConfig(owner, name, '4.4')?.defaultText === value);
    if (sensitive === 'false' && value !== 'null' && (!isDefault || /^min\.insync|^default\.replication/.test(name)))
      configs[name] = value;
    return true;
  };
}
