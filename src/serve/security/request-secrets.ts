import { withoutSecrets } from '../../engine/configs/secret-configs.ts';
import { encodeFrame } from '../../engine/protocol/frames.ts';
import type { RequestFrame } from '../../engine/protocol/wire.ts';

const CONFIG_APIS: ReadonlySet<RequestFrame['api']> = new Set([
  'CreateTopics',
  'AlterConfigs',
  'IncrementalAlterConfigs',
]);

/** Returns a request with its secrets hidden. The run receives only these bytes, so its recording still replays exactly. */
export function requestWithoutSecrets(
  frame: RequestFrame,
  bytes: Uint8Array,
): { readonly frame: RequestFrame; readonly bytes: Uint8Array } {
  const shown = CONFIG_APIS.has(frame.api) ? withoutSecrets(frame) : frame;
  return { frame: shown, bytes: shown === frame ? bytes : encodeFrame(shown) };
}
