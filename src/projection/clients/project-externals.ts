import { NO_ACTIVITY, type RecordTraffic } from '../../engine/client/external/activity.ts';
import type { TrackedExternalState } from '../../engine/client/external/tracked-client.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { ExternalClientView, TopicTraffic } from '../machines-view.ts';
import { topicNameIn } from '../topic-names.ts';
import type { ExternalConnection } from '../../engine/client/external/external-client.ts';
import { roleOf, type ClientRole } from '../../engine/client/external/roles.ts';
import type { OpenError } from '../../engine/client/external/open-errors.ts';

/** An error stays on a client's card for this long, which is enough to read it and ask why. */
const RECENT_ERROR_US = 10_000_000;
/** A client that has been disconnected for this long yields its place on the stage to the others. */
const GONE_US = 60_000_000;

/** Returns the real clients in the order of their first connections, with those that are long gone at the end. */
export function externalsOf(world: World): ExternalClientView[] {
  const present: ExternalClientView[] = [];
  const gone: ExternalClientView[] = [];
  for (const runner of world.runners) {
    const { host, process } = runner.environment.spec;
    if (process.kind !== 'external') continue;
    const state = externalStateOf(runner);
    const { requestCount, lastRequestUs, produced, fetched, openErrors } = state?.activity ?? NO_ACTIVITY;
    const errors = openErrors.filter(
      (one) => one.shownFromUs <= world.nowUs && world.nowUs - one.atUs < RECENT_ERROR_US,
    );
    const open = state === null ? [] : mapValues(state.client.connections).filter(({ status }) => status === 'open');
    const isGone = open.length === 0 && requestCount > 0 && world.nowUs - lastRequestUs > GONE_US;
    const { producer, consumer } = state?.roles ?? {};
    const client: ExternalClientView = {
      host,
      name: process.config.clientId,
      side: producer === undefined && consumer !== undefined ? 'consumer' : 'producer',
      ...connectionsView(open),
      requestCount,
      produced: trafficOf(world, produced),
      fetched: trafficOf(world, fetched),
      recentError: errors.at(-1)?.error ?? null,
    };
    const isBoth = state !== null && producer !== undefined && consumer !== undefined;
    (isGone ? gone : present).push(
      isBoth
        ? { ...client, parts: [partOf(client, state, 'producer', errors), partOf(client, state, 'consumer', errors)] }
        : client,
    );
  }
  return [...present, ...gone];
}

/** Returns one role's share of a client. An error of an API that both roles use belongs to its connection's role. */
function partOf(
  whole: ExternalClientView,
  { client, roles }: TrackedExternalState,
  side: ClientRole,
  errors: readonly OpenError[],
): ExternalClientView {
  const { requestCount = 0, connections = [] } = roles[side] ?? {};
  const isOwn = ({ api, connection }: OpenError): boolean =>
    roleOf(api) === null ? connections.includes(connection) : roleOf(api) === side;
  return {
    ...whole,
    ...connectionsView(connections.flatMap((id) => mapGet(client.connections, String(id)) ?? [])),
    ...(side === 'producer' ? { fetched: null } : { produced: null }),
    side,
    requestCount,
    recentError: errors.findLast(isOwn)?.error ?? null,
  };
}

function connectionsView(open: readonly ExternalConnection[]): Pick<ExternalClientView, 'connectionCount' | 'brokers'> {
  return {
    connectionCount: open.length,
    brokers: [...new Set(open.map(({ brokerId }) => brokerId))].sort((a, b) => a - b),
  };
}

/** Returns the state of a real client's machine, or null for any other machine. */
export function externalStateOf(runner: Runner | undefined): TrackedExternalState | null {
  const process = runner?.state.process.state;
  return process?.kind === 'external' ? process.state : null;
}

function trafficOf(world: World, traffic: RecordTraffic | null): TopicTraffic | null {
  return traffic === null ? null : { count: traffic.count, topic: topicNameIn(world, traffic.topic, traffic.topicId) };
}
