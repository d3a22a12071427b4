import type { ConnectionId, EpochMs, HostName, InstantUs } from './units.ts';
import type { FileTree } from './files.ts';

/**
 * A system call from a process to its machine. `Message` is the network message type and `Event` the process's trace
 * event type.
 *
 * `owner` identifies the component that a connection, timer or disk operation belongs to, so that the process can route
 * the resulting input. A timer is identified by owner and name, and setting it again replaces it.
 */
export type SystemEffect<Message, Event> =
  | {
      readonly type: 'connect';
      readonly owner: string;
      readonly connection: ConnectionId;
      readonly host: HostName;
      readonly port: number;
      /** Marks an address that a broker has advertised, which is not the name of a machine. */
      readonly isAdvertised?: true;
    }
  | { readonly type: 'listen'; readonly port: number }
  | {
      readonly type: 'send';
      readonly connection: ConnectionId;
      readonly message: Message;
      /** Requests a `written` input once the message has left the machine. */
      readonly reportsWritten?: true;
    }
  | { readonly type: 'close'; readonly connection: ConnectionId }
  | { readonly type: 'setTimer'; readonly owner: string; readonly name: string; readonly atUs: InstantUs }
  | { readonly type: 'cancelTimer'; readonly owner: string; readonly name: string }
  /** Passes a message to the real client that the process represents. Null reports that the connection has ended. */
  | { readonly type: 'output'; readonly connection: ConnectionId; readonly message: Message | null }
  | DiskEffect
  | { readonly type: 'trace'; readonly event: Event }
  | { readonly type: 'exit'; readonly code: number; readonly reason: string };

/**
 * A file operation. All apply to the page cache immediately and in order. Only `flush` waits for the device, and it
 * completes with `diskDone`. It makes all earlier writes to the path durable, including its creation or rename.
 *
 * `write` overwrites existing data, `resize` truncates or preallocates, and `replace` rewrites the file. `rename` and
 * `delete` also accept a folder.
 */
export type DiskEffect =
  | { readonly type: 'append'; readonly path: string; readonly bytes: Uint8Array }
  | { readonly type: 'write'; readonly path: string; readonly position: number; readonly bytes: Uint8Array }
  | { readonly type: 'replace'; readonly path: string; readonly bytes: Uint8Array }
  | { readonly type: 'resize'; readonly path: string; readonly sizeBytes: number }
  | { readonly type: 'rename'; readonly from: string; readonly to: string }
  | { readonly type: 'delete'; readonly path: string }
  /** Sets the time at which the file was last modified. */
  | { readonly type: 'utimes'; readonly path: string; readonly modifiedMs: EpochMs }
  | {
      readonly type: 'flush';
      readonly owner: string;
      readonly operation: number;
      readonly path: string;
      /** Makes the calling thread wait: the rest of the step's messages, and its request's response, follow the flush. */
      readonly isBlocking?: true;
    }
  | ReadEffect;

/**
 * Models the cost of reading a file range: messages sent later in the step wait until the pages are cached. `sendfile`
 * copies to a socket, `read` copies into the process, and `start` is a startup read that blocks nothing. `Simplified:`
 * the bytes themselves come from the process's state.
 */
export interface ReadEffect {
  readonly type: 'read';
  readonly path: string;
  readonly position: number;
  readonly sizeBytes: number;
  readonly by: 'sendfile' | 'read' | 'start';
}

export type CloseReason = 'closed' | 'reset' | 'refused' | 'unknownHost' | 'timeout';
export type DiskError = 'EIO' | 'ENOSPC';

/** A failed disk operation. */
export interface DiskFailure {
  readonly path: string;
  readonly error: DiskError;
}

/** Corruption in a file: the bits in `mask` are inverted in the byte at `position`. */
export interface FlippedBit {
  readonly position: number;
  readonly mask: number;
}

export type SystemInput<Message, Command> =
  | { readonly type: 'signal'; readonly signal: 'SIGTERM' }
  | { readonly type: 'timer'; readonly owner: string; readonly name: string }
  | { readonly type: 'connected'; readonly owner: string; readonly connection: ConnectionId }
  | {
      readonly type: 'accepted';
      readonly connection: ConnectionId;
      readonly port: number;
      readonly peer: HostName;
      /** The port of the configured listener, if the connection came through a container network. */
      readonly listenerPort?: number | undefined;
    }
  | { readonly type: 'received'; readonly owner: string; readonly connection: ConnectionId; readonly message: Message }
  | { readonly type: 'written'; readonly owner: string; readonly connection: ConnectionId }
  | { readonly type: 'closed'; readonly owner: string; readonly connection: ConnectionId; readonly reason: CloseReason }
  | {
      readonly type: 'diskDone';
      readonly owner: string;
      readonly operation: number;
      readonly path: string;
      readonly error: DiskError | null;
    }
  | { readonly type: 'command'; readonly command: Command };

/** The owner of connections that a process accepted. */
export const ACCEPTED = 'accepted';

/**
 * A process's startup input: its config and the files visible on its machine (page cache over device). `Simplified:`
 * startup reads are synchronous, and processes model their duration with a timer.
 */
export interface ProcessStart<Config> {
  readonly config: Config;
  readonly files: FileTree;
  /** Counts starts of this process on its machine, 1 for the first. */
  readonly incarnation: number;
  readonly host: HostName;
}
