import type { Release } from '../kernel/release.ts';

/** The codes of AclOperation. */
const OPERATIONS = {
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  clusterAction: 9,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
};

function bitsOf(...operations: readonly (keyof typeof OPERATIONS)[]): number {
  return operations.reduce((bits, operation) => bits | (1 << OPERATIONS[operation]), 0);
}

const CONFIG_OPERATIONS = bitsOf('describeConfigs', 'alterConfigs');

/** Without an authorizer, a client may use every operation of a resource type (AclEntry.supportedOperations). */
export const TOPIC_OPERATIONS = bitsOf('read', 'write', 'create', 'delete', 'alter', 'describe') | CONFIG_OPERATIONS;
export const CLUSTER_OPERATIONS =
  bitsOf('create', 'alter', 'describe', 'clusterAction', 'idempotentWrite') | CONFIG_OPERATIONS;

/** Adds the authorized operations to the groups that were described without an error, if the request asks for them. */
export function withGroupOperations<
  Group extends { readonly errorCode: number; readonly authorizedOperations: number },
>(
  groups: readonly Group[],
  request: { readonly includeAuthorizedOperations: boolean },
  release: Release,
): readonly Group[] {
  if (!request.includeAuthorizedOperations) return groups;
  const authorizedOperations = bitsOf('read', 'delete', 'describe') | (release === '3.9' ? 0 : CONFIG_OPERATIONS);
  return groups.map((group) => (group.errorCode === 0 ? { ...group, authorizedOperations } : group));
}
