import { CONFIG_CHANGES_PATH, decodeConfigs } from '../../../protocol/znodes.ts';
import type { ConfigTexts } from '../../../configs/config-def.ts';
import type { ZkOperation, ZkResult } from '../client/contract.ts';
import { type ZkBroker, withAdapter } from './adapter-state.ts';
import type { ConfigStep } from './config-manager-state.ts';
import type { AdapterScope } from './contract.ts';

/** The name prefix of the znodes that notify all brokers of a config change (ZkNodeChangeNotificationListener). */
export const NOTIFICATION = 'config_change_';
/** The tag prefix of the config manager's ZooKeeper calls. */
export const CONFIG_TAG = 'broker-config-';

/** Sends operations to ZooKeeper, and records the step that handles their results. */
export function call(
  state: ZkBroker,
  step: ConfigStep,
  operations: readonly ZkOperation[],
  scope: AdapterScope,
): ZkBroker {
  const tag = `${CONFIG_TAG}${state.adapter.configs.nextCall}`;
  scope.effects.push({ type: 'zk', tag, operations });
  const configs = {
    ...state.adapter.configs,
    nextCall: state.adapter.configs.nextCall + 1,
    calls: [...state.adapter.configs.calls, { tag, ...step }],
  };
  return withAdapter(state, { configs });
}

/** Returns the configs in a znode that was read, or null if it could not be read. */
export function storedIn(result: ZkResult | undefined): ConfigTexts | null {
  return result?.ok === true && result.op === 'getData' ? decodeConfigs(result.data) : null;
}

/** Returns the operation that announces a change of an entity, which is a path below `/config`. */
export function createNotification(entity: string): ZkOperation {
  const data = JSON.stringify({ version: 2, entity_path: entity });
  return { op: 'create', path: `${CONFIG_CHANGES_PATH}/${NOTIFICATION}`, data, ephemeral: false, sequential: true };
}
