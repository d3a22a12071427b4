import type { FileImage, FileTree } from '../kernel/files.ts';
import type { TraceHashState } from '../kernel/hash.ts';
import type { PersistentArray } from '../kernel/persistent-array.ts';
import type { PersistentMap } from '../kernel/persistent-map.ts';
import type { CloseReason, DiskError, FlippedBit, SystemInput } from '../kernel/system.ts';
import type { ConnectionId, EpochMs, HostName, InstantUs, MachineRank } from '../kernel/units.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type { ProcessCommandInput, ProcessSpec, ProcessState, ProcessTrace } from './process-kinds.ts';
import type { RequestFault, RequestFaults, RequestFaultTrace } from './request-fault.ts';
import type { Network } from '../networks/network.ts';
import type { ConnectionStep } from './connection-progress.ts';
import type { Hardware } from '../kernel/hardware.ts';
import type { Packet } from './packet.ts';
import type { CardSide, Load, SocketBuffers } from './load-state.ts';

export type { Packet };

/** The operating system and disk constants, which a timing profile sets. */
export interface MachineProfile {
  /** The delay from the start command to the process's first step, which models JVM startup. */
  readonly processStartUs: number;
  readonly loopbackUs: number;
  /** The delay before a supervisor such as systemd restarts a failed process. It tries a limited number of times. */
  readonly restartDelayUs: number;
  /** The initial retransmission timeout, which doubles up to the maximum. */
  readonly tcpRetransmitUs: number;
  readonly tcpMaxRetransmitUs: number;
  /** Unacknowledged data older than this resets the connection. */
  readonly tcpUserTimeoutUs: number;
  readonly deviceFlushUs: number;
  readonly deviceBytesPerSecond: number;
  /** The cost of a read that does not continue the file's previous read. */
  readonly deviceSeekUs: number;
  /**
   * The Linux page cache settings, named as in /proc/sys/vm. A byte limit of 0 selects the ratio, a percentage of
   * `memoryBytes`.
   */
  readonly dirtyWritebackCentisecs: number;
  readonly dirtyExpireCentisecs: number;
  readonly dirtyBackgroundBytes: number;
  readonly dirtyBackgroundRatio: number;
  readonly dirtyBytes: number;
  readonly dirtyRatio: number;
  readonly memoryBytes: number;
  /** The maximum sequential read-ahead (/sys/block/.../queue/read_ahead_kb). */
  readonly readAheadKb: number;
  /** The cluster's hardware, or null. It enables TCP flow control. Only a broker's profile has the brokers' limits. */
  readonly hardware: Hardware | null;
}

export interface MachineSpec {
  /** The seed of the cluster and topic ids that this machine draws, if it is not that of the run. */
  readonly idSeed?: number;
  readonly rank: MachineRank;
  readonly host: HostName;
  readonly process: ProcessSpec;
  readonly profile: MachineProfile;
  readonly network?: Network;
}

/** The network topology that a machine sees: host names, ranks and link settings. */
export interface Topology {
  /** The roles of each machine, by rank. */
  readonly roles: readonly MachineRoles[];
  /** The default settings of a link, by the roles at its ends. */
  readonly links: LinkTable;
  readonly ranks: PersistentMap<MachineRank>;
  /** The zone of each machine by rank, and what a link between two zones adds to the latency. */
  readonly zones?: { readonly racks: readonly (string | null)[]; readonly latencyUs: number };
  /** Host names by rank. */
  readonly hosts: readonly HostName[];
}

export type MachineRole = 'zookeeper' | 'controller' | 'broker' | 'client';

/** What a machine does in the cluster. The first role decides which programs are installed on it. */
export type MachineRoles = readonly [MachineRole, ...MachineRole[]];

/** KRaft controllers have the links of ZooKeeper servers. */
export interface LinkTable {
  readonly zookeeperToZookeeper: LinkSettings;
  readonly brokerToZookeeper: LinkSettings;
  readonly brokerToBroker: LinkSettings;
  readonly clientToBroker: LinkSettings;
}

export interface LinkSettings {
  readonly latencyUs: number;
  readonly jitterUs: number;
  readonly lossPerMillion: number;
  readonly bytesPerSecond: number;
}

/** The directed link from this machine to another, owned by the sender. */
export interface LinkState {
  readonly settings: LinkSettings;
  readonly cut: boolean;
  readonly nextFreeUs: InstantUs;
  readonly draws: number;
  /** The packets sent while the link was cut, in order. They are retransmitted once it heals. */
  readonly held: readonly Packet[];
}

export interface Socket {
  readonly id: number;
  readonly connection: ConnectionId;
  readonly owner: string;
  readonly peer: MachineRank;
  /** This is -1 while connecting. */
  readonly peerSocket: number;
  /** The process has closed a `closing` socket, which still sends what it has buffered. */
  readonly status: 'connecting' | 'open' | 'closing';
  /** This is null until the socket has had to buffer a message. */
  readonly buffers: SocketBuffers | null;
  /** The earliest arrival time of the next packet in this direction. */
  readonly lastArrivalUs: InstantUs;
}

export type ProcessStatus = 'off' | 'starting' | 'running' | 'paused' | 'exited' | 'killed';

export interface ProcessSlot {
  readonly status: ProcessStatus;
  /** This is null before the first start and after the process ends. */
  readonly state: ProcessState | null;
  readonly incarnation: number;
  readonly nextConnection: number;
  readonly listening: readonly number[];
  /** The process's timers in creation order. There are few, so scanning is cheaper than an index. */
  readonly timers: readonly TimerState[];
  /** The inputs that arrived while the process was stopped by SIGSTOP. */
  readonly backlog: PersistentArray<SystemInput<WireMessage, ProcessCommandInput>>;
  readonly exitCode: number | null;
  readonly exitReason: string | null;
  readonly statusSinceUs: InstantUs;
  /** The remaining supervisor restarts. A manual start resets them. */
  readonly restartsLeft: number;
  /** Whether the process restarts as soon as it exits. */
  readonly startsAgain: boolean;
}

/** A process timer. Resetting it updates `atUs` and reuses its event in the heap unless that would fire too late. */
export interface TimerState {
  readonly owner: string;
  readonly name: string;
  /** The machine sequence number of the call that set the timer, which orders simultaneous events. */
  readonly generation: number;
  /** This is Infinity once cancelled. The entry remains while its event is in the heap. */
  readonly atUs: InstantUs;
  /** The timer's event in the heap. */
  readonly armed: { readonly atUs: InstantUs; readonly generation: number };
}

/** A disk, modelled as page cache and device file trees that share extents. */
export interface DiskState {
  readonly cache: FileTree;
  readonly device: FileTree;
  /** The time at which each dirty file became dirty, by path. */
  readonly dirtySinceUs: PersistentMap<InstantUs>;
  /** The total bytes in the page cache that are not on the device. */
  readonly dirtyBytes: number;
  /** Creations, renames and deletions not yet committed to the device, in order. */
  readonly journal: PersistentArray<JournalEntry>;
  /** The result of the journal for each path that it names. */
  readonly journalled: PersistentMap<JournalledFile>;
  /** The index of the cache's folders, or null until a folder is first renamed or deleted. */
  readonly folders: FolderIndex | null;
  readonly deviceFreeUs: InstantUs;
  /** The next content generation. Any change other than an append gets a new one. */
  readonly nextGeneration: number;
  /** The number of flushes in progress, by path. */
  readonly flushing: PersistentMap<number>;
  /** Increases with each change to the device. */
  readonly flushSequence: number;
  /** The most recent device versions, oldest first. A host that persists the device may have stopped at one of them. */
  readonly recentDevices: readonly DeviceVersion[];
  readonly writeBackArmed: boolean;
  /** The write-back in progress. */
  readonly writingBack: readonly PathImage[];
  /** Bytes that processes wrote. */
  readonly writtenBytes: number;
  readonly counters: DiskCounters;
  /** The uncached pages and the read-ahead state of their files. */
  readonly coldPages: ColdPages;
  /** If the page cache has a size, the pages in it, from the least recently used. */
  readonly cachedRanges: readonly CachedRange[];
  /** This is null while the disk has no faults. */
  readonly faults: DiskFaults | null;
}

/** The faults injected into a disk. */
export interface DiskFaults {
  /** The remaining space, or null if it is unlimited. */
  readonly freeBytes: number | null;
  /** The top-level directories that fail with EIO. An empty string means the entire disk. */
  readonly failedDirs: readonly string[];
  /** The factor by which all operations are slowed. */
  readonly slowFactor: number;
  /** The flipped bits by path, for readers that use in-memory data instead of the file. */
  readonly rot: PersistentMap<readonly RottenBit[]>;
}

export interface RottenBit extends FlippedBit {
  /** The process incarnation in which the bit flipped, or 0. Later incarnations read the corrupt file directly. */
  readonly incarnation: number;
}

export type DiskCommand =
  /** Null removes the space limit. */
  | { readonly type: 'fillDisk'; readonly freeBytes: number | null }
  | { readonly type: 'failDisk'; readonly dir: string; readonly fails: boolean }
  | { readonly type: 'slowDisk'; readonly factor: number }
  /** If `byte` is null, a random byte of the page is corrupted. */
  | { readonly type: 'corruptPage'; readonly path: string; readonly page: number; readonly byte: number | null };

export interface PathImage {
  readonly path: string;
  readonly image: FileImage;
}

/** The disk's totals since the machine was created. */
export interface DiskCounters {
  /** The bytes made durable by fsync and by write-back. */
  readonly flushedBytes: number;
  readonly writtenBackBytes: number;
  /** The bytes that processes read from the page cache and from the device. */
  readonly cacheReadBytes: number;
  readonly deviceReadBytes: number;
  /** The part of those reads that went directly to a socket through sendfile. */
  readonly sendfileBytes: number;
  /** The numbers of device reads that did and did not continue the file's previous read. */
  readonly sequentialReadCount: number;
  readonly randomReadCount: number;
  /** The time that readers waited for the device, and that writers were throttled by the dirty limit. */
  readonly readWaitUs: number;
  readonly throttledUs: number;
  /** The time that appends waited for their flushes. */
  readonly flushWaitUs: number;
  /** The device time that reads and writes have been given. It includes the time until `deviceFreeUs`. */
  readonly readBusyUs: number;
  readonly writeBusyUs: number;
  /** The bytes that the page cache has dropped for lack of memory. */
  readonly evictedBytes: number;
}

/** The pages that are not in the page cache, which is empty after a power cut. */
export interface ColdPages {
  /** The ascending, disjoint ranges of uncached pages, by path. */
  readonly ranges: PersistentMap<readonly PageRange[]>;
  /** The read-ahead state by path: the page after the last device read and the next window size. */
  readonly readers: PersistentMap<Reader>;
}

/** The half-open page range [from, to). */
export interface PageRange {
  readonly from: number;
  readonly to: number;
}

export interface CachedRange extends PageRange {
  readonly path: string;
}

export interface Reader {
  readonly nextPage: number;
  readonly windowPages: number;
}

export interface DeviceVersion {
  readonly flushSequence: number;
  /**
   * The machine step that produced this version. Hosts persist complete steps, so versions within a step are not kept.
   */
  readonly step: number;
  readonly atUs: InstantUs;
  readonly device: FileTree;
}

export type JournalEntry =
  | { readonly op: 'create'; readonly path: string; readonly modifiedMs: EpochMs }
  | { readonly op: 'delete'; readonly path: string }
  /** A truncation. Its size and content are journalled together, so a later fsync of any file makes it durable. */
  | {
      readonly op: 'cut';
      readonly path: string;
      readonly sizeBytes: number;
      readonly from: number;
      readonly to: number;
      readonly modifiedMs: EpochMs;
    }
  /**
   * `image` is set if `from` was being flushed. The process waits for that before renaming, so the new name never has
   * less data.
   */
  | { readonly op: 'rename'; readonly from: string; readonly to: string; readonly image: FileImage | null };

/** From `atUs` on, a machine's date is this far ahead of the scenario's start time plus virtual time. */
export interface ClockStep {
  readonly atUs: InstantUs;
  readonly offsetMs: number;
}

export interface MachineState {
  /** The program installed since the machine was created, or null to use its spec. */
  readonly program: ProcessSpec | null;
  /** The network since it was last configured, or null to use the spec's. */
  readonly network: Network | null;
  readonly power: 'on' | 'off';
  /** Whether the machine is being or has been removed. Nothing starts on it until a program is installed. */
  readonly isRetired: boolean;
  readonly process: ProcessSlot;
  readonly sockets: PersistentMap<Socket>;
  /** Maps the process's connection ids to socket ids. */
  readonly connections: PersistentMap<number>;
  readonly nextSocket: number;
  readonly links: PersistentArray<LinkState | null>;
  /** This is null while no injected fault is pending or in effect. */
  readonly requestFaults: RequestFaults | null;
  /** The line before which the application crashes once, or null. */
  readonly crashLine: number | null;
  /** Whether slow motion is lifted for a performance test, so that its low dirty limit throttles no writer. */
  readonly isRealTime: boolean;
  /** The steps of the clock, oldest first, or null if there was none. */
  readonly clockSteps: readonly ClockStep[] | null;
  readonly disk: DiskState;
  readonly load: Load;
  readonly draws: PersistentMap<number>;
  /** The packets that arrived while the machine was powered off. Their retransmissions get a reset once it is back. */
  readonly unanswered: readonly Packet[];
  readonly sequence: number;
  readonly stepCount: number;
  readonly lanes: TraceHashState;
}

/** The event classes. Events on a machine are ordered by time, class, source and source sequence. */
export const EVENT_CLASS = { command: 0, message: 1, disk: 2, timer: 3 } as const;

export interface MachineEvent {
  readonly atUs: InstantUs;
  readonly class: number;
  readonly source: MachineRank;
  readonly sequence: number;
  readonly input: MachineInput;
}

export type MachineInput =
  /** A packet that has waited in its socket's buffer is an input again, with `isRead`, when the process handles it. */
  | { readonly type: 'packet'; readonly packet: Packet; readonly isRead?: true }
  | { readonly type: 'cardDue'; readonly side: CardSide }
  /** A wait for the disk has ended, for a socket's messages or for the thread that handles its request. */
  | { readonly type: 'socketDue'; readonly socket: number }
  | { readonly type: 'command'; readonly command: MachineCommand }
  | {
      readonly type: 'processTimer';
      readonly owner: string;
      readonly name: string;
      readonly generation: number;
      readonly incarnation: number;
    }
  | {
      readonly type: 'flushDone';
      readonly owner: string;
      readonly operation: number;
      readonly path: string;
      readonly image: FileImage | null;
      readonly incarnation: number;
      readonly boot: number;
    }
  | { readonly type: 'writeBack'; readonly boot: number }
  | { readonly type: 'writtenBack'; readonly boot: number }
  | { readonly type: 'processReady'; readonly incarnation: number }
  | { readonly type: 'processRestart'; readonly incarnation: number }
  | { readonly type: 'delayedPacket'; readonly packet: Packet }
  | { readonly type: 'connectionDropped'; readonly socket: Socket; readonly incarnation: number }
  | { readonly type: 'tcpTimeout'; readonly peer: MachineRank };

export type MachineCommand =
  | { readonly type: 'start' }
  | { readonly type: 'terminate' }
  | { readonly type: 'kill' }
  | { readonly type: 'pause' }
  | { readonly type: 'resume' }
  /**
   * With `exactDevice`, exactly that device version survives, as `siteReload` requests. With null, the surviving data is
   * random and pages may be torn.
   */
  | { readonly type: 'powerOff'; readonly exactDevice: number | null; readonly torn: boolean }
  | {
      readonly type: 'setLink';
      readonly to: MachineRank;
      readonly cut: boolean | null;
      readonly settings: LinkSettings | null;
    }
  /** Lifts or restores slow motion. Each of these links gets its new settings if it still has the latency `latencyUs`. */
  | {
      readonly type: 'retime';
      readonly isRealTime: boolean;
      readonly links: readonly {
        readonly to: MachineRank;
        readonly latencyUs: number;
        readonly settings: LinkSettings;
      }[];
    }
  | DiskCommand
  | { readonly type: 'setNetwork'; readonly network: Network }
  | { readonly type: 'stepClock'; readonly offsetMs: number }
  | { readonly type: 'replaceDisk' }
  | { readonly type: 'injectFault'; readonly fault: RequestFault }
  | { readonly type: 'crashAtLine'; readonly line: number | null }
  /** Installs the program that the machine runs from its next start. */
  | { readonly type: 'install'; readonly program: ProcessSpec }
  /** Sends SIGTERM and restarts the process once it exits. It does nothing if the process is not running. */
  | { readonly type: 'restart' }
  /** Sends SIGTERM, or SIGKILL to a paused process, and powers the machine off once the process has ended. */
  | { readonly type: 'retire' }
  | { readonly type: 'client'; readonly command: ProcessCommandInput };

/** An effect of a machine step for its runner and world. */
export type MachineEffect =
  | { readonly type: 'schedule'; readonly event: MachineEvent }
  | { readonly type: 'packet'; readonly packet: Packet }
  | { readonly type: 'trace'; readonly record: TraceRecord }
  | ExternalOutput
  /** A file changed on the device, or was deleted if `after` is null. A host that persists the device stores this. */
  | {
      readonly type: 'deviceChanged';
      readonly path: string;
      readonly before: FileImage | null;
      readonly after: FileImage | null;
      readonly flushSequence: number;
      /** True for fsync and false for write-back. */
      readonly flushed: boolean;
    };

/** A response for a real client, or the end of its connection if the message is null. */
export interface ExternalOutput {
  readonly type: 'output';
  readonly connection: ConnectionId;
  readonly message: WireMessage | null;
}

/** Identifies an event by time, machine and step, which is enough to seek to it. */
export interface EventId {
  readonly atUs: InstantUs;
  readonly machine: MachineRank;
  readonly step: number;
}

export interface TraceRecord {
  readonly id: EventId;
  readonly host: HostName;
  readonly event: MachineTrace | ProcessTrace;
}

/** The trace events of the operating system and the network. */
export type MachineTrace =
  | RequestFaultTrace
  | ConnectionStep
  | { readonly type: 'ProcessStarting'; readonly incarnation: number }
  | { readonly type: 'ProcessStarted'; readonly incarnation: number }
  | { readonly type: 'ProcessKilled' }
  /** The application has reached the line of its crash mark. Its process exits next. */
  | { readonly type: 'CrashedAtLine'; readonly line: number }
  | { readonly type: 'ProcessStopping' }
  | { readonly type: 'ProcessExited'; readonly code: number; readonly reason: string }
  | { readonly type: 'ProcessPaused' }
  | { readonly type: 'ProcessResumed'; readonly waitingInputs: number }
  | {
      readonly type: 'PoweredOff';
      readonly lostBytes: number;
      readonly lostFiles: readonly string[];
      readonly lostFileBytes: readonly number[];
      readonly tornFiles: readonly string[];
    }
  | { readonly type: 'PoweredOn' }
  | { readonly type: 'MachineRetired' }
  | { readonly type: 'LinkCut'; readonly to: HostName }
  | { readonly type: 'LinkHealed'; readonly to: HostName }
  | { readonly type: 'LinkChanged'; readonly to: HostName }
  | { readonly type: 'ConnectionClosed'; readonly peer: HostName; readonly reason: CloseReason }
  /** A process encountered this disk error. */
  | { readonly type: 'DiskFailed'; readonly path: string; readonly error: DiskError }
  | { readonly type: 'DiskFilled'; readonly freeBytes: number }
  | { readonly type: 'DiskFreed' }
  /** The device under a directory failed. An empty `dir` means the entire disk. */
  | { readonly type: 'DiskBroken'; readonly dir: string }
  | { readonly type: 'DiskReplaced'; readonly lostBytes: number }
  | { readonly type: 'DiskHealed'; readonly dir: string }
  | { readonly type: 'DiskSlowed'; readonly factor: number }
  | { readonly type: 'PageCorrupted'; readonly path: string; readonly page: number; readonly position: number };

/** The paths of all files under each folder. */
export type FolderIndex = PersistentMap<PersistentMap<true>>;

/** What the device will hold under a path once the journal is committed. */
export interface JournalledFile {
  /** The content, or its current path on the device, or null if there is none. */
  readonly source: FileImage | string | null;
  readonly cuts: readonly Extract<JournalEntry, { op: 'cut' }>[];
}
