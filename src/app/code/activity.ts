import { hasConsumer } from '../../engine/client/application/application-spec.ts';
import type { InstanceView } from '../../projection/applications-view.ts';
import { highWatermarkOf } from '../../projection/committed.ts';
import type { View } from '../../projection/view.ts';

/** What an instance does, or waits for. `replacing` is a join that the session of a stopped member holds up. */
export type Activity =
  | Exclude<InstanceView['status'], 'running'>
  | 'working'
  | 'joining'
  | 'replacing'
  | 'fetching'
  | 'unassigned'
  | 'idle';

export function activityOf(view: View, { status, execution, spec, host }: InstanceView): Activity {
  if (status !== 'running') return status;
  if (execution === null) return 'starting';
  // Before its first poll() returns, an instance is not idle, although it only waits.
  const isInFirstPoll = execution.isJoining && execution.isBlocked && spec.program[execution.line - 1] === 'poll';
  if (!execution.isIdle && !(isInFirstPoll && execution.polled.length === 0)) return 'working';
  if (!hasConsumer(spec)) return 'idle';
  if (execution.isJoining) return awaitsStoppedMember(view, spec.group, host) ? 'replacing' : 'joining';
  const assigned = view.consumers.find((one) => one.host === host)?.positions ?? [];
  if (assigned.length === 0) return 'unassigned';
  return assigned.some(({ key, position }) => (position ?? -1) < highWatermarkOf(view, key)) ? 'fetching' : 'idle';
}

/** Returns whether the group still has a member whose process is not running. */
function awaitsStoppedMember({ groups, consumers }: View, groupId: string, joiner: string): boolean {
  return (groups.find((group) => group.groupId === groupId)?.members ?? []).some(({ memberId, host, waitsFor }) => {
    const consumer = consumers.find((one) => one.host === host);
    if (waitsFor !== null) return false;
    return host === joiner ? consumer?.member?.memberId !== memberId : consumer?.process !== 'running';
  });
}

/** Returns whether an instance has nothing left to do until new orders come. */
export function isSettled(activity: Activity): boolean {
  return activity === 'idle' || activity === 'unassigned' || activity === 'finished' || activity === 'down';
}
