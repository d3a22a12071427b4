import type { HostName } from '../../engine/kernel/units.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { TraceEvent } from '../view.ts';
import type { StoryCause, StoryMessage, StoryStep, StoryWatch } from './story-view.ts';

/** These recur by themselves, so they belong only to the story of an action that can bring them about. */
const RECURRING: ReadonlySet<TraceEvent['type']> = new Set(['SegmentRolled', 'SegmentsDeleted', 'LogCleaned']);
const DISK_EVENTS: ReadonlySet<TraceEvent['type']> = new Set([
  ...RECURRING,
  'LogRecovered',
  'LogTruncated',
  'BecameLeader',
  'BecameFollower',
]);

export function canCause({ type }: StoryCause, event: TraceEvent): boolean {
  return !RECURRING.has(event.type) || type === 'alterConfig' || type === 'deleteRecords';
}

/** Returns whether Disk draws the effect of an event. */
export function isDiskEvent(
  { disk }: StoryWatch,
  { host, event }: { readonly host: HostName; readonly event: TraceEvent },
): boolean {
  return disk !== undefined && host === brokerHost(disk.brokerId) && DISK_EVENTS.has(event.type);
}

/** Returns whether Auto and Next event stop for a step. A close-up draws only what its machine takes part in. */
export function isPaced({ disk, producer }: StoryWatch, step: StoryStep): boolean {
  if (producer !== undefined && step.kind === 'decision')
    return step.host === producer.host || step.event.type === 'RecordsAppended' || step.event.type === 'LeaderElected';
  return disk === undefined || step.kind === 'decision' || isAtBroker(step.message, brokerHost(disk.brokerId));
}

export function isAtBroker({ client, server, content }: StoryMessage, host: HostName): boolean {
  return content.link === 'records' && (client === host || server === host);
}
