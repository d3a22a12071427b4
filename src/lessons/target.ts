import type { View } from '../projection/view.ts';

/** The resolved target of a lesson text. */
export type ResolvedTarget =
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'zookeeper' }
  /** `host` selects one replica; null means all of them. */
  | { readonly kind: 'partition'; readonly key: string; readonly host: string | null }
  | { readonly kind: 'group'; readonly groupId: string };

/** Resolves a target, or returns null if it is not on the stage. */
export function resolveTarget(target: string, view: View): ResolvedTarget | null {
  if (target === 'zookeeper' || target === 'quorum') return { kind: 'zookeeper' };
  if (target.startsWith('group:')) {
    const groupId = target.slice('group:'.length);
    return [...view.groups, ...view.shareGroups].some((one) => one.groupId === groupId)
      ? { kind: 'group', groupId }
      : null;
  }
  const machines: readonly { readonly host: string }[] = [
    ...view.brokers,
    ...view.quorum.servers,
    ...view.producers,
    ...view.consumers,
  ];
  if (machines.some(({ host }) => host === target)) return { kind: 'machine', host: target };
  const [key = '', host] = target.split('@');
  if (!view.partitions.some((one) => one.key === key)) return null;
  if (host === undefined) return { kind: 'partition', key, host: null };
  const hasReplica = view.brokers.some(
    (broker) => broker.host === host && broker.replicas.some((one) => one.key === key),
  );
  return hasReplica ? { kind: 'partition', key, host } : null;
}

export function isOnStage(target: string, view: View): boolean {
  return resolveTarget(target, view) !== null;
}

/** Expands a partition into its replicas and a group into its consumers. */
export function expandTarget(target: ResolvedTarget, view: View): readonly ResolvedTarget[] {
  if (target.kind === 'group')
    return view.consumers
      .filter(({ group, share }) => (share?.spec.group ?? group) === target.groupId)
      .map(({ host }) => ({ kind: 'machine', host }));
  if (target.kind !== 'partition' || target.host !== null) return [target];
  return view.brokers
    .filter(({ replicas }) => replicas.some((one) => one.key === target.key))
    .map(({ host }) => ({ ...target, host }));
}
