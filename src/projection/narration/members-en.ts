import type { MemberTrace } from '../../engine/client/trace.ts';
import { say, span } from './sentence.ts';
import type { Templates } from './format.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { pluralize } from '../words-en.ts';

/** Formats partitions as `orders-0, orders-1`, or as a count if there are many. */
function partitions(keys: readonly string[]): string {
  return keys.length > 6 ? pluralize(keys.length, 'partition') : keys.join(', ');
}

/** English templates for group member events. */
export const membersInEnglish = (
  servers: Servers,
): Pick<Templates, MemberTrace['type'] | 'RecordProcessed' | 'ProcessingFailed' | 'ClientStartFailed'> => ({
  CoordinatorFound: (event) =>
    say`${event.client} found the coordinator of group ${event.group}: broker ${brokerIdOf(servers, event.host) ?? event.host}.`,
  CoordinatorLost: (event) =>
    say`${event.client} lost the coordinator of group ${event.group} (${event.error}) and looks it up again.`,
  GroupJoining: (event) =>
    say`${event.client} is joining group ${event.group}${event.reason === '' ? '' : ` (${event.reason})`}.`,
  GenerationJoined: (event) =>
    event.isLeader
      ? say`${event.client} joined generation ${event.generation} of group ${event.group} as the group leader. It assigns partitions to ${pluralize(event.memberCount, 'member')} using ${event.protocol}.`
      : say`${event.client} joined generation ${event.generation} of group ${event.group} and is waiting for its assignment.`,
  PartitionsAssigned: (event) => {
    if (event.partitions.length === 0)
      return say`${event.client} has ${span('out', 'no partition')} in generation ${event.generation} of group ${event.group}.`;
    if (event.added.length === 0)
      return say`${event.client} keeps ${partitions(event.partitions)} in generation ${event.generation}.`;
    if (event.added.length === event.partitions.length)
      return say`${event.client} was assigned ${partitions(event.added)} in generation ${event.generation}.`;
    return say`${event.client} was also assigned ${partitions(event.added)} in generation ${event.generation}.`;
  },
  PartitionsRevoked: (event) => say`${event.client} revoked ${partitions(event.partitions)}.`,
  PartitionsLost: (event) =>
    say`${event.client} ${span('out', 'lost')} ${partitions(event.partitions)}: it was removed from the group, and other members may have read them since.`,
  GenerationLost: (event) =>
    say`${event.client} is ${span('out', 'no longer a member')} of generation ${event.generation} of group ${event.group} (${event.error}) and must rejoin.`,
  GroupLeft: (event) => say`${event.client} is leaving group ${event.group}: ${event.reason.replace(/\.$/, '')}.`,
  PositionsCommitted: (event) =>
    say`${event.client} committed ${event.offsets.length === 1 ? 'offset' : 'offsets'} ${event.offsets
      .slice(0, 6)
      .map(({ topic, partition, offset }) => `${offset} of ${topic}-${partition}`)
      .join(', ')}${event.offsets.length > 6 ? ' and more' : ''}.`,
  CommitFailed: (event) =>
    event.error === 'CommitFailedException'
      ? say`${event.client} ${span('out', 'could not commit')} its offsets (CommitFailedException). It was removed from the group, so the new owner of its partitions will read these records again.`
      : say`${event.client} could not commit its offsets: ${event.error}.`,
  ConsumerFailed: (event) => say`${event.client} ${span('out', 'failed')} with ${event.error}: ${event.message}`,
  ClientStartFailed: (event) =>
    say`${event.client} ${span('out', 'failed to start')} with ${event.error}: ${event.message}`,
  RecordProcessed: (event) =>
    say`${event.client} processed offset ${event.offset} of ${event.topic}-${event.partition}.`,
  ProcessingFailed: (event) =>
    say`${event.client} failed to process offset ${event.offset} of ${event.topic}-${event.partition} and will read it again.`,
});
