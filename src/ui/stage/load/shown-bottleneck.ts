import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import type { Resource } from '../../../engine/world/claim.ts';
import { TIED } from '../../../projection/load/bottleneck.ts';

/** Returns whether a gauge is outlined. After a change, the outline goes as soon as the gauge is no longer nearly full. */
export function isBottleneck({ view }: PlaygroundState, host: string, resource: Resource, use: number): boolean {
  const { bottleneck = null, steadyFigures = null } = view.load ?? {};
  return bottleneck?.limit === resource && bottleneck.hosts.includes(host) && (steadyFigures !== null || use >= TIED);
}
