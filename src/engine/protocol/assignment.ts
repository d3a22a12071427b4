import type { BrokerId } from '../kernel/units.ts';

/**
 * A partition's replica assignment (kafka.controller.ReplicaAssignment). `replicas` includes those being added and
 * removed.
 */
export interface Assignment {
  readonly replicas: readonly BrokerId[];
  readonly adding: readonly BrokerId[];
  readonly removing: readonly BrokerId[];
}

export function createAssignment(replicas: readonly BrokerId[]): Assignment {
  return { replicas, adding: [], removing: [] };
}

export function isBeingReassigned(assignment: Assignment): boolean {
  return assignment.adding.length > 0 || assignment.removing.length > 0;
}

/** Returns the replicas from before the reassignment in progress. */
export function originReplicas({ replicas, adding }: Assignment): readonly BrokerId[] {
  return replicas.filter((id) => !adding.includes(id));
}

/** Returns the replicas that remain once the reassignment completes. */
export function targetReplicas({ replicas, removing }: Assignment): readonly BrokerId[] {
  return replicas.filter((id) => !removing.includes(id));
}

/**
 * Returns the assignment during a move to `target`: the target replicas, then the other original ones. Replicas that
 * only an earlier reassignment was adding are dropped.
 */
export function reassignTo(assignment: Assignment, target: readonly BrokerId[]): Assignment {
  const origin = originReplicas(assignment);
  const replicas = [...new Set([...target, ...origin])];
  return {
    replicas,
    adding: replicas.filter((id) => !origin.includes(id)),
    removing: replicas.filter((id) => !target.includes(id)),
  };
}

export function withoutReplica(assignment: Assignment, id: BrokerId): Assignment {
  const others = (list: readonly BrokerId[]): readonly BrokerId[] => list.filter((other) => other !== id);
  return {
    replicas: others(assignment.replicas),
    adding: others(assignment.adding),
    removing: others(assignment.removing),
  };
}

export function sameAssignment(a: Assignment, b: Assignment): boolean {
  return (
    a.replicas.join() === b.replicas.join() &&
    a.adding.join() === b.adding.join() &&
    a.removing.join() === b.removing.join()
  );
}
