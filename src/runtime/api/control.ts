import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { FromViewPort, ToViewPort } from './messages.ts';
import type { CommandOutcome } from './session.ts';
import type { SecurityProtocol } from '../../engine/networks/listeners.ts';

/** The path of a served cluster's WebSocket. The token is its `token` query parameter. */
export const CONTROL_PATH = '/control';

/** The page attaches to the cluster that serves it if its address has this fragment, followed by the token. */
export const ATTACH_FRAGMENT = '#attach=';

/** The size limit of a message from the page. It leaves space for the largest record that a command can produce. */
export const MAX_CONTROL_MESSAGE_BYTES = 4 * 1024 * 1024;

/** A message from the page to a served cluster, sent as plain JSON. Lessons do not run there, so it has no readings. */
export type ToControl =
  | Exclude<ToViewPort, { type: 'watchReadings' }>
  | { readonly type: 'command'; readonly request: number; readonly command: Command };

/** A message from a served cluster to the page, encoded with `toTaggedJson`. */
export type FromControl =
  | FromViewPort
  /** It is the first message, and is sent again whenever the start of the history moves. */
  | {
      readonly type: 'status';
      readonly bootstrapServers: readonly string[];
      readonly securityProtocol: SecurityProtocol;
      readonly historyStartUs: InstantUs;
    }
  | { readonly type: 'commandDone'; readonly request: number; readonly outcome: CommandOutcome }
  /** Computing this page's data threw an error. The connection then closes, and the cluster is not affected. */
  | { readonly type: 'failed'; readonly message: string };
