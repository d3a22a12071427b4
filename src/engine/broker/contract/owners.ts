import type { BrokerId } from '../../kernel/units.ts';

/** The owners of the broker component's timers and connections. The process routes inputs with `isBrokerOwner`. */
export const REPLICA_MANAGER = 'replica-manager';
export const PURGATORY_PRODUCE = 'purgatory-produce';
export const PURGATORY_FETCH = 'purgatory-fetch';
export const PURGATORY_DELETE = 'purgatory-delete-records';
export const ALTER_PARTITION = 'alter-partition';
export const PRODUCER_IDS = 'producer-ids';
export const LOG_MANAGER = 'log-manager';
export const LOG_CLEANER = 'log-cleaner';
export const COORDINATOR_LOADING = 'coordinator-loading';
export const GROUP_COORDINATOR = 'group-coordinator';
export const TRANSACTION_COORDINATOR = 'transaction-coordinator';
export const TRANSACTION_MARKERS = 'transaction-markers';
export const TRANSACTION_VERIFICATION = 'transaction-verification';
export const SHARE_GROUPS = 'share-groups';
export const SHARE_PERSISTER = 'share-persister';
const FETCHER_PREFIX = 'fetcher-';

/** Identifies a fetcher, as in the thread name `ReplicaFetcherThread-<fetcherId>-<leaderId>`. */
export interface FetcherName {
  readonly fetcherId: number;
  readonly leader: BrokerId;
}

export function fetcherOwner({ fetcherId, leader }: FetcherName): string {
  return `${FETCHER_PREFIX}${fetcherId}-${leader}`;
}

export function isFetcherOwner(owner: string): boolean {
  return owner.startsWith(FETCHER_PREFIX);
}

/** Returns whether an owner belongs to the broker component. `log` (LOG_OWNER) owns the flushes. */
export function isBrokerOwner(owner: string): boolean {
  switch (owner) {
    case REPLICA_MANAGER:
    case PURGATORY_PRODUCE:
    case PURGATORY_FETCH:
    case PURGATORY_DELETE:
    case ALTER_PARTITION:
    case PRODUCER_IDS:
    case LOG_MANAGER:
    case LOG_CLEANER:
    case COORDINATOR_LOADING:
    case GROUP_COORDINATOR:
    case TRANSACTION_COORDINATOR:
    case TRANSACTION_MARKERS:
    case TRANSACTION_VERIFICATION:
    case SHARE_GROUPS:
    case SHARE_PERSISTER:
    case 'log':
      return true;
    default:
      return isFetcherOwner(owner);
  }
}
