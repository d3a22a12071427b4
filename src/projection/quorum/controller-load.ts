import type { ControllerEvent, ControllerState } from '../../engine/control-plane/zookeeper/controller/state.ts';
import type { HostName } from '../../engine/kernel/units.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { KafkaServerState } from '../../engine/process/kafka-server-state.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { ControllerTask, Progress } from './ensemble-view.ts';

/** A new controller starts by listing the children of this many znodes. */
export const LIST_COUNT = 5;

export const TRIGGERS: Readonly<Partial<Record<ControllerEvent['type'], ControllerTask['trigger']>>> = {
  Elect: 'elected',
  ControllerChange: 'elected',
  BrokerChange: 'brokers',
  TopicChange: 'topics',
};

/** Returns what gave an active controller the work that it is doing, or null if that is nothing that is drawn. */
export function triggerOf({ active, current }: ControllerState): ControllerTask['trigger'] | null {
  // An active controller also looks up `/controller` again, which is no part of its election.
  if (active === null || current === null || current.awaiting?.step.type === 'readController') return null;
  return TRIGGERS[current.event.type] ?? null;
}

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
 * the controller is loading the cluster's state. `dataReadCount` is the number of brokers and topics that it has read,
 * which includes any that turned out to be gone.
 */
export function loadProgressOf(server: KafkaServerState, dataReadCount: number | undefined): Progress | null {
  const before = readsBeforeCall(server.controller, dataReadCount);
  if (before === null) return null;
  const step = server.controller.current?.awaiting?.step.type;
  const call = step === 'feature' || step === 'failoverCleaned' ? null : callProgressOf(server);
  return { done: before + (call?.done ?? 0), total: Math.max(LIST_COUNT, before + (call?.total ?? 0)) };
}

function readsBeforeCall({ active, current }: ControllerState, dataReadCount: number | undefined): number | null {
  switch (current?.awaiting?.step.type) {
    case 'feature':
    case 'failoverLists':
      return 0;
    case 'failoverCleaned':
    case 'failoverData':
      return LIST_COUNT;
    case 'failoverStates':
      return LIST_COUNT + (dataReadCount ?? (active?.brokers.size ?? 0) + (active?.topics.size ?? 0));
    default:
      return null;
  }
}
