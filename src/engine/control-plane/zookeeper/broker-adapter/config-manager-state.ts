import type { ErrorName } from '../../../protocol/errors.ts';
import type { RequestFrameOf } from '../../../protocol/wire.ts';
import type { Alteration } from '../../../broker/configs/alter-configs.ts';
import type { AlterClientQuotasRequest } from '../../../protocol/generated/alter-client-quotas-request.ts';
import type { AlterClientQuotasResponse } from '../../../protocol/generated/alter-client-quotas-response.ts';
import type { DescribeClientQuotasRequest } from '../../../protocol/generated/describe-client-quotas-request.ts';

/** The pending ZooKeeper work of ZkConfigManager and of the config APIs in ZkAdminManager. */
export interface ConfigManagerState {
  /** The number of the last applied `/config/changes/config_change_N`, or -1 before the first. */
  readonly lastExecutedChange: number;
  readonly calls: readonly ConfigCall[];
  readonly nextCall: number;
}

/** A ZooKeeper call in flight. Its response carries the same tag. */
export type ConfigCall = { readonly tag: string } & ConfigStep;

export type ConfigStep =
  | QuotaStep
  /** Lists the children of `/config/changes` and sets a watch. */
  | { readonly step: 'list' }
  /** Reads the named notifications, applies those with a number above the threshold and deletes expired ones. */
  | { readonly step: 'notifications'; readonly names: readonly string[]; readonly applyAbove: number }
  /**
   * Reads the changed entities, which are paths below `/config` such as `topics/orders`, `brokers/1` and
   * `brokers/<default>`.
   */
  | { readonly step: 'changed'; readonly entities: readonly string[] }
  | { readonly step: 'purge' }
  | { readonly step: 'readToAlter'; readonly request: AlterRequest }
  | { readonly step: 'write'; readonly request: AlterRequest; readonly verdicts: readonly AlterResourceResult[] }
  | {
      readonly step: 'readToDescribe';
      readonly requestId: number;
      readonly frame: RequestFrameOf<'DescribeConfigs'>;
      readonly topics: readonly string[];
    };

/** The steps for the client quotas under `/config/clients`. */
export type QuotaStep =
  /** Lists the znodes, to apply all quotas or to describe them. */
  | { readonly step: 'listQuotas'; readonly request: DescribeQuotas | null }
  | { readonly step: 'readQuotasToDescribe'; readonly request: DescribeQuotas; readonly entities: readonly string[] }
  | { readonly step: 'readQuotasToAlter'; readonly request: AlterQuotas; readonly entities: readonly string[] }
  | { readonly step: 'writeQuotas'; readonly request: AlterQuotas; readonly response: AlterClientQuotasResponse };

export interface DescribeQuotas {
  readonly requestId: number;
  readonly body: DescribeClientQuotasRequest;
}

export interface AlterQuotas {
  readonly requestId: number;
  readonly body: AlterClientQuotasRequest;
}

export interface AlterRequest {
  readonly requestId: number;
  readonly api: 'IncrementalAlterConfigs' | 'AlterConfigs';
  readonly alterations: readonly Alteration[];
  readonly validateOnly: boolean;
}

/** The result for one resource in the request. */
export interface AlterResourceResult {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly error: ErrorName;
  readonly message: string | null;
}

export const NEW_CONFIG_MANAGER: ConfigManagerState = { lastExecutedChange: -1, calls: [], nextCall: 1 };
