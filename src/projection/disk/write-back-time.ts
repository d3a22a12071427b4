import { US_PER_MS } from '../../engine/kernel/units.ts';
import { isFailed } from '../../engine/machine/disk-failures.ts';
import type { FileStatus } from '../../engine/machine/disk-view.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { SegmentView } from './replica-disk-view.ts';

const US_PER_CENTISEC = 10 * US_PER_MS;

/** Returns when the flusher will write a file back: on its first run after the file has been dirty for long enough. */
export function writeBackOf({ heap, state, environment }: Runner, file: FileStatus): SegmentView['writeBack'] {
  const { dirtySinceUs: sinceUs, flushing: isWriting } = file;
  if (sinceUs === null || file.onDeviceUpTo >= file.dataEnd) return null;
  // The heap can still have a run from before a power cut, which is earlier than the current one.
  const runsUs = heap.items.flatMap(({ atUs, input }) => (input.type === 'writeBack' ? [atUs] : []));
  if (isWriting || runsUs.length === 0 || isFailed(state.disk.faults, file.path))
    return { sinceUs, dueUs: null, isWriting };
  const { dirtyExpireCentisecs, dirtyWritebackCentisecs } = environment.spec.profile;
  const [nextUs, periodUs] = [Math.max(...runsUs), dirtyWritebackCentisecs * US_PER_CENTISEC];
  const waitUs = Math.max(0, sinceUs + dirtyExpireCentisecs * US_PER_CENTISEC - nextUs);
  return { sinceUs, dueUs: nextUs + Math.ceil(waitUs / periodUs) * periodUs, isWriting };
}
