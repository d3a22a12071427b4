import type { ZoneAction } from '../../engine/world/zone-spec.ts';
import type { ZoneView } from '../../projection/zones-view.ts';

export const ZONE_ICONS = { powerOff: 'power', start: 'power', isolate: 'cut', reconnect: 'networkLink' } as const;

export function zoneActionsOf({ isOff, isIsolated }: ZoneView): readonly ZoneAction[] {
  return [isOff ? 'start' : 'powerOff', isIsolated ? 'reconnect' : 'isolate'];
}
