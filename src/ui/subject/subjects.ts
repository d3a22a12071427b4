import { partitionOf, subjectOf } from '../../projection/narration/event-subject.ts';
import { matchesFilter } from '../../projection/event-filter.ts';
import { dedicatedServers } from '../../projection/lookup.ts';
import type { EventView, View } from '../../projection/view.ts';
import type { Selected } from '../../scenario/links/view-state.ts';

/** Returns the hosts of the producers, consumers, applications and real clients. */
export function clientHosts({ producers, consumers, applications, externals }: View): readonly string[] {
  return [...new Set([...producers, ...consumers, ...(applications?.instances ?? []), ...externals].map(hostOf))];
}

/** Returns the ids of the consumer groups and share groups, including those whose members have not joined yet. */
export function groupIds({ groups, shareGroups, consumers }: View): readonly string[] {
  const known = [...groups, ...shareGroups].map(({ groupId }) => groupId);
  return [
    ...new Set([...known, ...consumers.flatMap(({ group, share }) => group ?? share?.spec.group ?? [])]),
  ].toSorted();
}

/** Returns whether a thing exists at the displayed time. A message has its own text for when it is gone. */
export function exists(view: View, subject: Selected | null): boolean {
  const hasHost = (host: string): boolean =>
    [...view.brokers, ...view.quorum.servers, ...view.admins].some((row) => row.host === host) ||
    clientHosts(view).includes(host);
  switch (subject?.kind) {
    case 'machine':
      return hasHost(subject.host);
    case 'link':
      return hasHost(subject.a) && hasHost(subject.b);
    case 'partition':
      return view.partitions.some(({ key }) => key === subject.key);
    case 'topic':
      return view.topics.some(({ topic }) => topic === subject.topic);
    case 'group':
      return groupIds(view).includes(subject.group);
    default:
      return true;
  }
}

/** Returns the machines that a thing consists of, or null if it is not tied to any. */
export function hostsOf(view: View, subject: Selected | null): readonly string[] | null {
  switch (subject?.kind) {
    case 'machine':
      return [subject.host];
    case 'link':
      return [subject.a, subject.b];
    case 'partition':
    case 'topic': {
      const ids = new Set(partitionsOf(view, subject).flatMap(({ replicas }) => replicas));
      return view.brokers.filter(({ brokerId }) => ids.has(brokerId)).map(hostOf);
    }
    case 'group': {
      const own = view.consumers.filter(({ group, share }) => (group ?? share?.spec.group) === subject.group);
      const members = view.groups.find(({ groupId }) => groupId === subject.group)?.members ?? [];
      return [...new Set([...own, ...members].map(hostOf))];
    }
    case 'quorum':
      return [...view.quorum.servers, ...view.brokers.filter(({ isController }) => isController)].map(hostOf);
    default:
      return null;
  }
}

/** Returns the partitions of a topic, or the one partition. Other things have none. */
export function partitionsOf({ partitions }: Pick<View, 'partitions'>, subject: Selected | null): View['partitions'] {
  if (subject?.kind === 'topic') return partitions.filter(({ topic }) => topic === subject.topic);
  return subject?.kind === 'partition' ? partitions.filter(({ key }) => key === subject.key) : [];
}

/** Returns the events that concern a thing. They remain after the thing has been deleted. */
export function eventsOf(view: View, subject: Selected | null): readonly EventView[] {
  const { events } = view;
  const isOn = (entry: EventView, host: string): boolean =>
    matchesFilter(entry, { kind: 'machine', host }) || ('peers' in entry.event && entry.event.peers.includes(host));
  switch (subject?.kind) {
    case 'machine':
      return events.filter((entry) => isOn(entry, subject.host));
    case 'link':
      return events.filter((entry) => isOn(entry, subject.a) && isOn(entry, subject.b));
    case 'topic':
      return events.filter((entry) => topicOf(entry) === subject.topic);
    case 'partition': {
      const topic = subject.key.slice(0, subject.key.lastIndexOf('-'));
      return events.filter((entry) => topicOf(entry) === topic && (partitionOf(entry) ?? subject.key) === subject.key);
    }
    case 'group': {
      const members = hostsOf(view, subject) ?? [];
      return events.filter((entry) => groupOf(entry) === subject.group || members.includes(entry.host));
    }
    case 'quorum': {
      const servers = dedicatedServers(view).map(hostOf);
      return events.filter(
        (entry) => ['zookeeper', 'kraft'].includes(subjectOf(entry)) || servers.some((host) => isOn(entry, host)),
      );
    }
    default:
      return events;
  }
}

function hostOf({ host }: { readonly host: string }): string {
  return host;
}

function topicOf({ event }: EventView): unknown {
  return 'topic' in event ? event.topic : null;
}

function groupOf({ event }: EventView): unknown {
  return 'groupId' in event ? event.groupId : 'group' in event ? event.group : null;
}
