import type { ClusterSpec } from '../src/engine/world/scenario.ts';
import { sceneLink, spreadScenario } from './bundled.ts';
import { scenarioLink } from './scenes.ts';

/** Links to clusters with several topics, which open in Cluster. They lack the leading `#/1/`. */

const SERVING = { when: "committed('billing', 'orders-0') > 0 && committed('audit', 'payments-0') > 0" };

function spreadLink(changes: Partial<ClusterSpec> = {}): string {
  const title = { en: 'Online shop', ko: '온라인 상점' };
  return scenarioLink({ ...spreadScenario('kraft', changes), title }, { stage: 'cluster' });
}

/** Four running brokers with two topics. */
export function spreadHealthy(): string {
  return sceneLink(spreadLink(), SERVING);
}

/** The user has killed broker 1, and its two partitions have new leaders. */
export function spreadFailover(): string {
  return sceneLink(spreadLink(), { event: 'BecameLeader topic=orders partition=0 brokerId=2', afterMs: 2000 }, [
    { at: SERVING, command: { type: 'killProcess', machine: 'b1' } },
  ]);
}

/** The link between brokers 3 and 4 is cut, and broker 4 has left the ISR of orders-2. */
export function spreadCutLink(): string {
  return sceneLink(spreadLink(), { event: 'IsrChanged topic=orders partition=2', afterMs: 2000 }, [
    { at: SERVING, command: { type: 'cutLink', from: 'b3', to: 'b4' } },
  ]);
}

/** Twelve brokers in three zones with 200 partitions, of which broker 5 has just been killed. */
export function spreadOverZones(): string {
  const brokers = Array.from({ length: 12 }, (_, i) => ({ brokerId: i + 1, rack: 'abc'.charAt(i / 4) }));
  const topics = Object.entries({ orders: 12, payments: 8, clicks: 120, shipments: 60 }).map(
    ([topic, partitionCount]) => ({ topic, partitionCount, replicationFactor: 3 }),
  );
  return sceneLink(spreadLink({ brokers, topics }), { event: 'ProcessKilled', afterMs: 2000 }, [
    { at: { event: 'RecordsConsumed', afterMs: 2000 }, command: { type: 'killProcess', machine: 'b5' } },
  ]);
}
