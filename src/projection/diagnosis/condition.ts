import type { BrokerView, QuorumView, ReplicaView, View } from '../view.ts';

const conditions = new WeakMap<View['run'], { readonly latest: View; readonly condition: View }>();

/**
 * Returns this view, or an earlier one that differs only in what no diagnosis reads, such as offsets and the time. A
 * projection that diagnoses every partition is memoized by the result, so that appended records do not repeat it.
 */
export function conditionOf(view: View): View {
  const known = conditions.get(view.run);
  if (known?.latest === view) return known.condition;
  const condition = known !== undefined && isSameCondition(known.latest, view) ? known.condition : view;
  conditions.set(view.run, { latest: view, condition });
  return condition;
}

function areSame<Row>(a: readonly Row[], b: readonly Row[], isSame: (a: Row, b: Row) => boolean): boolean {
  return (
    a === b || (a.length === b.length && a.every((row, i) => b[i] === row || (b[i] !== undefined && isSame(row, b[i]))))
  );
}

function isSameCondition(a: View, b: View): boolean {
  return (
    (['partitions', 'topics', 'metadata', 'links', 'configs', 'events', 'zones', 'lostRecordCount'] as const).every(
      (part) => a[part] === b[part],
    ) &&
    isSameQuorum(a.quorum, b.quorum) &&
    areSame(a.brokers, b.brokers, isSameBroker)
  );
}

function isSameQuorum(a: QuorumView, b: QuorumView): boolean {
  const fields = ['host', 'process', 'role', 'epoch', 'isObserver'] as const;
  return (
    a.inQuorumCount === b.inQuorumCount &&
    areSame(a.servers, b.servers, (x, y) => fields.every((name) => x[name] === y[name]))
  );
}

function isSameBroker(a: BrokerView, b: BrokerView): boolean {
  const fields = ['brokerId', 'process', 'recovering', 'isController', 'session', 'offlineLogDirs'] as const;
  return (
    fields.every((name) => a[name] === b[name]) &&
    a.disk.faults === b.disk.faults &&
    areSame(a.replicas, b.replicas, isSameReplica)
  );
}

function isSameReplica(a: ReplicaView, b: ReplicaView): boolean {
  return (
    a.key === b.key &&
    a.role === b.role &&
    a.isr === b.isr &&
    a.minIsr === b.minIsr &&
    a.followers.length === b.followers.length
  );
}
