import { innerMap } from './inner-map.ts';
import { partitionKey, type Invariant } from './invariant.ts';
import { requestsOrder } from './requested-configs.ts';
import { exemptShortLeader } from './client-view.ts';
import { exempt } from './exemptions.ts';

/** The ascending numbers of a producer's records in one partition, with their offsets. */
interface Acknowledged {
  readonly numbers: number[];
  readonly offsets: number[];
}

/** Matches generated values such as `v-17`. Other values carry no order. */
const NUMBERED = /^v(\d*)-(\d+)/;
const MAX_TRACKED_RECORDS = 500;

/**
 * Checks that acknowledged offsets are distinct and follow the send order, if the producer is idempotent or uses acks=all
 * with one request in flight. This holds only while the broker has the producer's state, so a new epoch or data loss resets the check.
 */
export function producedInOrder(): Invariant {
  const idempotent = new Set<string>();
  /** The acknowledged records by client and partition. */
  const orders = new Map<string, Map<string, Acknowledged>>();
  /** The epoch in which each broker last became the leader, by partition. */
  const ledEpochs = new Map<string, Map<number, number>>();
  /** The clients that forward other producers' values, whose numbers say nothing about their own send order. */
  const processors = new Set<string>();
  let lossCount = 0;
  return {
    id: 'produced-in-order',
    get partitionTables() {
      return [ledEpochs, ...orders.values()];
    },
    events: [
      'LeaderElected',
      'BecameLeader',
      'ProcessStarting',
      'ProducerReplaced',
      'ProcessorStepChanged',
      'LineReached',
      'ProducerIdAssigned',
      'ProducerEpochBumped',
      'RecordsAcknowledged',
    ],
    onTrace(record, checkerState) {
      const { event } = record;
      if (event.type === 'ProcessStarting') processors.delete(record.host);
      if (event.type === 'ProcessorStepChanged' || event.type === 'LineReached') processors.add(record.host);
      if (processors.has(record.host)) return;
      if (checkerState.losses.length > lossCount) {
        lossCount = checkerState.losses.length;
        orders.clear();
      }
      if (event.type === 'BecameLeader')
        innerMap(ledEpochs, partitionKey(event)).set(event.brokerId, event.leaderEpoch);
      if (event.type === 'LeaderElected' || event.type === 'BecameLeader') {
        const isBehind = event.type === 'BecameLeader' && exemptShortLeader(checkerState, event);
        if (
          isBehind ||
          exempt(checkerState, { 'unclean-election': checkerState.states.election === 'permittedUnclean' })
        )
          orders.clear();
        return;
      }
      if (event.type !== 'RecordsAcknowledged') {
        const client = 'client' in event ? event.client : record.host;
        if (event.type === 'ProducerIdAssigned' || event.type === 'ProducerEpochBumped') idempotent.add(client);
        else idempotent.delete(client);
        orders.delete(client);
        return;
      }
      if (
        event.baseOffset < 0 ||
        !(idempotent.has(event.client) || requestsOrder(checkerState.requested, event.client))
      )
        return;
      const key = partitionKey(event);
      // A leader that an unclean election has deposed uses offsets that its successor uses again.
      const isDeposed = (ledEpochs.get(key)?.get(event.nodeId) ?? 0) < (checkerState.unclean.get(key) ?? 0);
      if (exempt(checkerState, { 'unclean-election': isDeposed })) return;
      const partitions = innerMap(orders, event.client);
      const order = partitions.get(key) ?? { numbers: [], offsets: [] };
      partitions.set(key, order);
      for (const [i, value] of event.values.entries()) {
        const found = NUMBERED.exec(value);
        if (found === null) continue;
        const wrong = insert(
          order,
          Number(found[1] === '' ? 1 : found[1]) * 1e9 + Number(found[2]),
          event.baseOffset + i,
        );
        if (wrong) {
          const detail = `${key}: ${event.client} got offset ${event.baseOffset + i} for ${value}, which is out of order with its other records`;
          checkerState.violations.push({ invariant: 'produced-in-order', at: record.id, detail });
          return;
        }
      }
    },
  };
}

/** Inserts a record by its number and returns true if its offset is out of order. */
function insert(order: Acknowledged, number: number, offset: number): boolean {
  const { numbers, offsets } = order;
  let at = numbers.length;
  while (at > 0 && (numbers[at - 1] ?? 0) > number) at--;
  const wrong =
    (at > 0 && (offsets[at - 1] ?? -1) >= offset) || (at < offsets.length && (offsets[at] ?? Infinity) <= offset);
  numbers.splice(at, 0, number);
  offsets.splice(at, 0, offset);
  if (numbers.length > MAX_TRACKED_RECORDS) {
    numbers.shift();
    offsets.shift();
  }
  return wrong;
}
