import { showsPartitions } from '../../../app/store/selectors.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { ZoneBar } from '../simple/Zones.tsx';

/** The zones' controls above Detailed and Partitions. Replicas has its own. */
export function StageZones() {
  return usePlayground(showsPartitions) ? <ZoneBar /> : null;
}
