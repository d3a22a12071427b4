import { mapValues } from '../../engine/kernel/persistent-map.ts';
import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import { connectionsInProcess } from '../../engine/machine/process-kinds.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import type { PartitionKey } from '../view.ts';
import { lastStepOf } from './evidence.ts';
import { factStep, hostOfBroker, type ExplanationContext } from './explanation-context.ts';
import type { WhyStep } from './why-view.ts';

/** Reports that a broker has muted a client's connection for a quota, or returns null if it has not. */
export function throttleStep(
  context: ExplanationContext,
  client: HostName,
  { brokerId, key }: { readonly brokerId: BrokerId; readonly key: PartitionKey },
): WhyStep | null {
  const host = hostOfBroker(context, brokerId);
  if (host === null) return null;
  const connections = connectionsInProcess(runnerOf(context.world, host)?.state.process.state ?? null);
  if (connections === null || !mapValues(connections).some(({ peer, isThrottled }) => peer === client && isThrottled))
    return null;
  const by = lastStepOf(context, host, ({ traces }) =>
    traces.some(({ event }) => event.type === 'ClientThrottled' && event.from === client),
  );
  // With acks=all, a follower's Fetch causes that step, and a link to it would suggest that the follower is throttled.
  return { ...factStep(context, { type: 'throttled', client, brokerId }, { host, key, by }), message: null };
}
