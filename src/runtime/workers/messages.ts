import type { InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import type { TraceHashState } from '../../engine/kernel/hash.ts';
import type { MachineEvent, Packet, Topology } from '../../engine/machine/contract.ts';
import type { RunnerCheckpoint } from '../../engine/machine/runner.ts';
import type { Command } from '../../engine/world/command.ts';
import type { StorageFailure } from '../storage/contract.ts';
import type { ContentHashes } from '../storage/offloaded-content.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { EventFilter } from '../../projection/event-filter.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';

/** A message from the conductor to a machine Worker. */
export type ToMachine =
  | {
      readonly type: 'boot';
      readonly seed: number;
      readonly epochMs: number;
      readonly topology: Topology;
      readonly checkpoint: RunnerCheckpoint;
      readonly atUs: InstantUs;
      readonly storage: MachineStorage;
      /** True if the run may use zstd from now on. */
      readonly usesZstd: boolean;
    }
  /** Runs all events before `endUs`. Each bundle in `packets` is from one sender. */
  | {
      readonly type: 'window';
      readonly endUs: InstantUs;
      readonly packets: readonly PacketBundle[];
      readonly events: readonly MachineEvent[];
      readonly topology: Topology | null;
      readonly usesZstd: boolean;
    }
  | { readonly type: 'lanes' }
  /** Requests a checkpoint of the machine with one more event queued. */
  | { readonly type: 'checkpoint'; readonly event: MachineEvent }
  | { readonly type: 'close' };

/** Where a machine's device is persisted, if at all. */
export type MachineStorage =
  | { readonly kind: 'memory' }
  /** The database is overwritten with the checkpoint's device. */
  | { readonly kind: 'indexeddb'; readonly database: string }
  /** The machine was powered off, so its content is read from the database and verified against these hashes. */
  | { readonly kind: 'left'; readonly database: string; readonly hashes: ContentHashes };

export type FromMachine =
  | { readonly type: 'booted'; readonly nextUs: InstantUs; readonly poweredOff: PoweredOffMachine | null }
  | {
      readonly type: 'windowDone';
      readonly nextUs: InstantUs;
      readonly packets: readonly OutboundPackets[];
      readonly stepCount: number;
      readonly flushSequence: number | null;
      readonly poweredOff: PoweredOffMachine | null;
      /** Set if power returned within the window. The machine then boots from its stored disk in a new Worker. */
      readonly powerCycled: PoweredOffMachine | null;
    }
  | { readonly type: 'checkpoint'; readonly checkpoint: RunnerCheckpoint }
  | { readonly type: 'lanes'; readonly lanes: TraceHashState; readonly stepCount: number }
  /** For a storage failure, the message includes its kind. */
  | {
      readonly type: 'failed';
      readonly kind: 'assertion' | 'storage';
      readonly problem: StorageFailure['kind'] | null;
      readonly message: string;
      readonly stack: string;
    };

/** A powered-off machine, which has closed its device and no longer needs a Worker. */
export interface PoweredOffMachine {
  readonly checkpoint: RunnerCheckpoint;
  /** Null if the disk content is in the checkpoint because it is not persisted. */
  readonly hashes: ContentHashes | null;
}

/** Packets are encoded into a buffer, which is transferred, unless all machines share a thread. */
export type PacketBundle = ArrayBuffer | readonly Packet[];

/** The packets that one machine sent to another in a window. */
export interface OutboundPackets {
  readonly to: MachineRank;
  readonly firstArrivalUs: InstantUs;
  readonly bundle: PacketBundle;
}

/** A message from the conductor to the history Worker. Messages are handled in order. */
export type ToHistory =
  /** Opens a run by replaying `commands` up to `atUs` as the given branch. */
  | {
      readonly type: 'open';
      readonly request: number;
      readonly line: number;
      readonly scenario: Scenario;
      readonly seed: number;
      readonly commands: readonly { readonly atUs: InstantUs; readonly command: Command }[];
      readonly atUs: InstantUs;
      /** Whether the commands come from storage. They are then applied unchecked, so that none is ever dropped. */
      readonly isStored?: boolean;
    }
  /** The machines have handled all events before `toUs`. */
  | { readonly type: 'advance'; readonly toUs: InstantUs }
  /** The machines' hashes at the time of the last `advance`. */
  | { readonly type: 'mark'; readonly lanes: readonly TraceHashState[] }
  /** Validates a command at the time of the last `advance` and applies it if it is valid. */
  | { readonly type: 'command'; readonly request: number; readonly command: Command }
  /** Requests a checkpoint of the world at the last `advance`, for booting machines. The response is `opened`. */
  | { readonly type: 'checkpoint'; readonly request: number }
  /**
   * Switches to a branch at `atUs`; all `commands` precede that time. A cached branch is reused, and any other is
   * replayed from its fork. The response is `opened`, or `commandChecked` with no change if `trial` would be rejected.
   */
  | {
      readonly type: 'goTo';
      readonly request: number;
      readonly line: number;
      readonly commands: readonly IssuedCommand[];
      readonly atUs: InstantUs;
      readonly trial: Command | null;
      /** Validates the commands that no branch has issued yet, and skips the rejected ones. */
      readonly isUnchecked?: boolean;
    }
  /** Shows a branch beside the open one, running `upcoming` beyond its head. Null ends the comparison. */
  | {
      readonly type: 'compare';
      readonly with: {
        readonly line: number;
        readonly commands: readonly IssuedCommand[];
        readonly atUs: InstantUs;
        readonly upcoming: readonly { readonly atUs: InstantUs; readonly command: Command }[];
      } | null;
    }
  /** Releases a deleted branch. */
  | { readonly type: 'dropBranch'; readonly line: number }
  /** Finds the next matching event after the last `advance` by running a copy ahead. */
  | { readonly type: 'findNext'; readonly request: number; readonly horizonUs: number; readonly of: EventFilter }
  /** Finds an application's next line in the same way. */
  | { readonly type: 'findNextLine'; readonly request: number; readonly upcoming: readonly SharedCommand[] };

export type FromHistory =
  | {
      readonly type: 'opened';
      readonly request: number;
      readonly machines: readonly RunnerCheckpoint[];
      readonly topology: Topology;
      readonly lookaheadUs: number;
      readonly epochMs: number;
      readonly hash: string;
      readonly commands: readonly IssuedCommand[];
    }
  | { readonly type: 'commandChecked'; readonly request: number; readonly outcome: CommandChecked }
  | { readonly type: 'foundNext'; readonly request: number; readonly atUs: InstantUs | null }
  | {
      readonly type: 'markChecked';
      readonly atUs: InstantUs;
      readonly equal: boolean;
      readonly differing: readonly string[];
    }
  | { readonly type: 'failed'; readonly message: string; readonly stack: string };

export type CommandChecked =
  | { readonly ok: false; readonly reason: string }
  | {
      readonly ok: true;
      readonly issued: IssuedCommand;
      readonly events: readonly { readonly rank: MachineRank; readonly event: MachineEvent }[];
      /** Set when the command added a machine. */
      readonly added: RunnerCheckpoint | null;
      readonly topology: Topology;
      readonly lookaheadUs: number;
    };

/** A typed end of a message channel. `transfer` lists buffers whose ownership moves with the message. */
export interface Port<Out, In> {
  post(message: Out, transfer?: Transferable[]): void;
  onMessage(handle: (message: In) => void): void;
  close(): void;
}
