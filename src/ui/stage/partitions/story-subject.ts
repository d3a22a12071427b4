import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import type { GroupMemberView } from '../../../projection/groups-view.ts';
import type { StoryMessage } from '../../../projection/story/story-view.ts';

/** What the story of the user's latest action is about. A sample record does not rearrange the stage. */
export interface StorySubject {
  readonly commandId: number | null;
  readonly partition: string | null;
  /** The consumer that the action names, or else the one that receives the user's record. */
  readonly member: string | null;
  /** The group of the consumer that the action names. */
  readonly group: string | null;
}

export const NO_SUBJECT: StorySubject = { commandId: null, partition: null, member: null, group: null };

export function storySubjectOf({ stageStory, view }: Pick<PlaygroundState, 'stageStory' | 'view'>): StorySubject {
  const cause = stageStory?.cause ?? null;
  if (stageStory === null || cause === null) return NO_SUBJECT;
  const named = view.consumers.find(({ host }) => host === cause.host);
  const messages = stageStory.steps.flatMap((step): readonly StoryMessage[] =>
    step.kind === 'message' ? [step.message] : [],
  );
  const delivery = messages.find(
    ({ client, content }) => content.kind === 'fetched' && view.consumers.some(({ host }) => host === client),
  );
  const isSent = stageStory.record?.isSent === true;
  return {
    commandId: cause.commandId,
    partition:
      (isSent ? stageStory.record?.partition : named === undefined ? null : partitionOf(view, named.host)) ?? null,
    member: named?.host ?? (isSent ? delivery?.client : null) ?? null,
    group: named?.share?.spec.group ?? named?.group ?? null,
  };
}

/** Returns a partition that a consumer owns, or else one that it read before its removal from the group. */
function partitionOf({ groups, shareGroups, processing }: PlaygroundState['view'], host: string): string | undefined {
  const members = [...groups, ...shareGroups].flatMap((group): readonly Assigned[] => group.members);
  return (
    members.find((one) => one.host === host)?.assignment[0] ??
    processing
      .flatMap(({ partitions }) => partitions)
      .findLast(({ recent }) => recent.some(({ client }) => client === host))?.key
  );
}

type Assigned = Pick<GroupMemberView, 'host' | 'assignment'>;

/** Returns the partitions whose tokens are inside a labelled message of a group's members, as one text for a selector. */
export function travellingTokens(
  { stageStory }: Pick<PlaygroundState, 'stageStory'>,
  hosts: readonly string[],
): string {
  return (stageStory?.messages ?? [])
    .filter(({ client, state, isLabelled }) => isLabelled && state === 'travelling' && hosts.includes(client))
    .flatMap(({ content }) => ('partitions' in content && content.kind !== 'join' ? content.partitions : []))
    .join(' ');
}
