import { showsPartitions } from '../../../app/store/selectors.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { ZoneBar } from '../simple/Zones.tsx';

/** The zones' controls above Partitions. The other levels have their own. */
export function StageZones() {
  return usePlayground(showsPartitions) ? <ZoneBar /> : null;
}
