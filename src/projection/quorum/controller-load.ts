import type { ControllerState } from '../../engine/control-plane/zookeeper/controller/state.ts';
import type { HostName } from '../../engine/kernel/units.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { KafkaServerState } from '../../engine/process/kafka-server-state.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { Progress } from './ensemble-view.ts';

/** A new controller starts by listing the children of this many znodes. */
export const LIST_COUNT = 5;

export function kafkaServerOf({ state: { process } }: Runner): KafkaServerState | null {
  return process.state?.kind === 'kafka' ? process.state.state : null;
}

export function runnerOn({ runners, topology }: World, host: HostName): Runner | undefined {
  return runners[topology.hosts.indexOf(host)];
}

/** Returns how many operations of the controller's pending call ZooKeeper has answered, or null if it has no call. */
export function callProgressOf({ controller, session }: KafkaServerState): Progress | null {
  const pending = session.calls.find(({ call }) => call.tag === controller.current?.awaiting?.tag);
  return pending === undefined ? null : { done: pending.results.length, total: pending.call.operations.length };
}

/**
 * Returns the reads of a new controller that are answered, and those that it knows of so far. It returns null unless
 * the controller is loading the cluster's state.
 */
export function loadProgressOf(server: KafkaServerState): Progress | null {
  const before = readsBeforeCall(server.controller);
  if (before === null) return null;
  const step = server.controller.current?.awaiting?.step.type;
  const call = step === 'feature' || step === 'failoverCleaned' ? null : callProgressOf(server);
  return { done: before + (call?.done ?? 0), total: Math.max(LIST_COUNT, before + (call?.total ?? 0)) };
}

function readsBeforeCall({ active, current }: ControllerState): number | null {
  switch (current?.awaiting?.step.type) {
    case 'feature':
    case 'failoverLists':
      return 0;
    case 'failoverCleaned':
    case 'failoverData':
      return LIST_COUNT;
    case 'failoverStates':
      return LIST_COUNT + (active?.brokers.size ?? 0) + (active?.topics.size ?? 0);
    default:
      return null;
  }
}
