import type { TraceRecord } from '../../engine/machine/contract.ts';
import { newLoadHistory } from '../../projection/load/load-history.ts';
import { checkpointWorld, restoreWorld, type WorldCheckpoint } from '../../engine/world/world.ts';
import { nextCommandId, type IssuedCommand, type World } from '../../engine/world/world-state.ts';
import { newRing, pushToRing } from '../../projection/clients/ring.ts';
import { BranchHistory } from '../../runtime/history/branch-history.ts';
import { CHECKPOINT_LIMITS } from '../../runtime/history/checkpoints.ts';
import { RecordedRun } from '../../runtime/history/recorded-run.ts';
import type { ServedRun } from '../run/served-run.ts';
import { isNotable } from '../../projection/event-classes.ts';

/** The size of a range of history. */
export interface WindowSize {
  readonly durationUs: number;
  /** The cluster's own thread replays the past, so this bounds how long a panel can delay the cluster. */
  readonly steps: number;
  readonly requestBytes: number;
}

export const WINDOW_LIMITS: WindowSize = { durationUs: 300_000_000, steps: 100_000, requestBytes: 32 * 1024 * 1024 };

/** A checkpoint is taken whenever the run has grown by this fraction of any limit. */
const CHECKPOINT_FRACTION = 1 / 32;
/** Events stay in the event log after they have left the window, up to this number. */
const MAX_VISIBLE_RECORDS = 2000;
/** The limit on the other trace records that are retained for each page. */
const MAX_PAGE_RECORDS = 40_000;

/**
 * Retains the recent past of a served run as checkpoints and the commands since the oldest one. That is all that the
 * run pays while no page is attached.
 */
export class HistoryWindow {
  /** The history up to the present. Its start moves on as the run does. */
  readonly live: BranchHistory;
  private readonly run: ServedRun;
  private readonly limits: WindowSize;
  private readonly commands: IssuedCommand[] = [];
  private readonly visibleRecords = newRing<TraceRecord>(MAX_VISIBLE_RECORDS);
  private requestBytes = 0;
  private readonly requestBytesAt = new WeakMap<WorldCheckpoint, number>();

  constructor(run: ServedRun, limits: WindowSize = WINDOW_LIMITS) {
    this.run = run;
    this.limits = limits;
    this.live = new BranchHistory(withCommands(run.world, this.commands));
    run.subscribe({
      command: (issued) => {
        this.commands.push(issued);
        if (issued.command.type === 'externalSend') this.requestBytes += issued.command.frame.length;
      },
      trace: (record) => (isNotable(record) ? pushToRing(this.visibleRecords, record) : undefined),
      advanced: () => this.slide(),
    });
  }

  /** Returns a copy of the history that ends now and does not move. It shares its memory with the live one. */
  freeze(): BranchHistory {
    const { world, checkpoints } = this.live;
    const copy = { kept: checkpoints.kept.slice(), limits: CHECKPOINT_LIMITS, denseFromUs: 0 };
    return new BranchHistory(restoreWorld(world, checkpointWorld(world)), copy);
  }

  /** Returns a recording for a page that attaches now. The caller feeds it from then on. */
  newRecording(): RecordedRun {
    const { checkerState } = this.run.checker;
    const checker = {
      take: () => undefined,
      takePackets: () => undefined,
      catchUp: () => false,
      isCurrent: () => true,
      violations: () => checkerState.violations,
      losses: () => checkerState.losses,
      permittedLosses: () => checkerState.permittedLosses,
    };
    const start = { checker, visibleRecords: this.visibleRecords.items, maxVisibleRecords: MAX_VISIBLE_RECORDS };
    return new RecordedRun(this.live, start, { maxRecords: MAX_PAGE_RECORDS, newLoadHistory });
  }

  private slide(): void {
    const { kept } = this.live.checkpoints;
    if (this.fillSince(kept.at(-1)) < CHECKPOINT_FRACTION) return;
    const checkpoint = checkpointWorld(this.run.world);
    this.requestBytesAt.set(checkpoint, this.requestBytes);
    kept.push(checkpoint);
    while (this.fillSince(kept[0]) > 1) kept.shift();
    this.commands.splice(0, (kept[0] ?? checkpoint).firstCommandId - this.live.world.firstCommandId);
  }

  /** Returns the largest fraction of a limit that the history since a checkpoint uses. */
  private fillSince(checkpoint: WorldCheckpoint | undefined): number {
    if (checkpoint === undefined) return 0;
    const { limits, run } = this;
    return Math.max(
      (run.world.nowUs - checkpoint.atUs) / limits.durationUs,
      (run.world.stepCount - checkpoint.stepCount) / limits.steps,
      (this.requestBytes - (this.requestBytesAt.get(checkpoint) ?? 0)) / limits.requestBytes,
    );
  }
}

/** Returns a read-only view of a running world that also has its latest commands, which the world itself drops. */
function withCommands(world: World, commands: IssuedCommand[]): World {
  return {
    ...world,
    commands,
    get firstCommandId() {
      return commands[0]?.id ?? nextCommandId(world);
    },
    get topology() {
      return world.topology;
    },
    get nowUs() {
      return world.nowUs;
    },
    get lookaheadUs() {
      return world.lookaheadUs;
    },
    get stepCount() {
      return world.stepCount;
    },
    get reportedMetadataOffset() {
      return world.reportedMetadataOffset;
    },
  };
}
