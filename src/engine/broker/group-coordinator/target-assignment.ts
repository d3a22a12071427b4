import { mapGet, mapKeys, mapValues } from '../../kernel/persistent-map.ts';
import { findTopic, type MetadataCache } from '../metadata/metadata-cache.ts';
import { namesOf, type ConsumerMember, type SubscribedTopic } from '../groups/consumer-group.ts';
import { change, type ConsumerGroupWork } from './consumer-group-work.ts';
import { assignOnServer, isServerAssignor, SERVER_ASSIGNORS, type ServerAssignor } from './server-assignors.ts';
import { compileTopicRegex } from './topic-regex.ts';
import { sameElements } from '../../kernel/order.ts';
import { memberName } from '../state/member-names.ts';

/**
 * Refreshes the subscribed topics from the metadata cache and returns whether they changed
 * (ModernGroup.computeSubscriptionMetadata).
 */
export function refreshTopics(work: ConsumerGroupWork): boolean {
  const { group, state } = work;
  const names = new Set(mapValues(group.members).flatMap((member) => topicsOf(member, state.metadata)));
  const topics = [...names]
    .sort((a, b) => (a < b ? -1 : 1))
    .flatMap((topic): SubscribedTopic[] => {
      const known = findTopic(state.metadata, topic);
      return known === null ? [] : [{ topic, topicId: known.topicId, partitionCount: known.partitionCount }];
    });
  const isSame =
    topics.length === group.topics.length && topics.every((topic, i) => isSameTopic(topic, group.topics[i]));
  if (!isSame) change(work, { type: 'topics', topics });
  return !isSame;
}

/** Returns the topics that a member names, and the existing ones that match its regular expression. */
export function topicsOf(
  { subscribedTopics, subscribedRegex }: ConsumerMember,
  metadata: MetadataCache,
): readonly string[] {
  const matches = subscribedRegex === '' ? null : compileTopicRegex(subscribedRegex);
  if (matches === null) return subscribedTopics;
  return [...new Set([...subscribedTopics, ...mapKeys(metadata.topics).filter(matches)])].sort((a, b) =>
    a < b ? -1 : 1,
  );
}

function isSameTopic(a: SubscribedTopic, b: SubscribedTopic | undefined): boolean {
  return a.topicId === b?.topicId && a.partitionCount === b.partitionCount;
}

export function bumpGroupEpoch(work: ConsumerGroupWork): void {
  change(work, { type: 'groupEpoch', epoch: work.group.groupEpoch + 1 });
}

/** Runs the assignor and records the target assignments that changed (TargetAssignmentBuilder). */
export function updateTarget(work: ConsumerGroupWork): void {
  const { group, scope, state } = work;
  const members = mapValues(group.members).map((member) => ({
    memberId: member.memberId,
    instanceId: member.instanceId,
    subscribedTopics: topicsOf(member, state.metadata),
    assigned: mapGet(group.targetAssignment, member.memberId) ?? [],
  }));
  const assignor = preferredAssignor(work);
  const assignment = assignOnServer(assignor, { members, topics: group.topics });
  for (const { memberId, assigned } of members) {
    const target = assignment.get(memberId) ?? [];
    if (!sameElements(target, assigned) || mapGet(group.targetAssignment, memberId) === undefined)
      change(work, { type: 'target', memberId, target });
  }
  change(work, { type: 'assignmentEpoch', epoch: group.groupEpoch });
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'GroupTargetAssigned',
      brokerId: state.identity.brokerId,
      groupId: group.groupId,
      groupEpoch: group.groupEpoch,
      assignor,
      assignment: mapValues(group.members).map((member) => ({
        memberId: member.memberId,
        clientId: memberName(state, member),
        partitions: namesOf(group, assignment.get(member.memberId) ?? []),
      })),
    },
  });
}

/** Returns the assignor that most members prefer, or the default (ConsumerGroup.computePreferredServerAssignor). */
export function preferredAssignor({ group }: Pick<ConsumerGroupWork, 'group'>): ServerAssignor {
  const votes = new Map<ServerAssignor, number>();
  for (const { serverAssignor } of mapValues(group.members))
    if (serverAssignor !== null && isServerAssignor(serverAssignor))
      votes.set(serverAssignor, (votes.get(serverAssignor) ?? 0) + 1);
  let chosen: ServerAssignor | null = null;
  for (const [name, count] of votes) if (chosen === null || count > (votes.get(chosen) ?? 0)) chosen = name;
  return chosen ?? SERVER_ASSIGNORS[0];
}
