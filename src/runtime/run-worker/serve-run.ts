import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { EventFilter } from '../../projection/event-filter.ts';
import type { RunFailure } from '../workers/conductor.ts';
import type { Port } from '../workers/messages.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import type { SessionFailure } from '../api/session.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { historyPort } from './history-port.ts';
import type { FromRunWorker, RunStatus, ToRunWorker, RunRequest } from '../api/messages.ts';
import { openRun, type LiveRun } from './open-run.ts';
import { PlaybackClock } from './playback-clock.ts';
import { beginBranch, compare, deleteBranch, openBranch, redo, renameBranch, undo } from './switch-branch.ts';
import { captionPauseUs, captionsOf } from './captions.ts';
import { parseCommand } from '../../scenario/format/parse-command.ts';
import { replaceScript } from './replace-script.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';

const HORIZON_US = 120_000_000;
const LINK_TIMEOUT_MS = 3000;

/** Implements the run Worker. */
export function serveRun(port: Port<FromRunWorker, ToRunWorker>): void {
  let live: LiveRun | null = null;
  let failureReported = false;
  let host: RunStatus['host'] = 'in-process';
  /** Requests that arrived before the run was open. They are handled as soon as it is. */
  const early: CommandMessage[] = [];
  let earlyPlay: boolean | null = null;
  let viewedUs: InstantUs | null = null;
  let pausesAtCaptions = true;
  const history = historyPort();
  const closing = new AbortController();
  const postStatus = (): void => {
    if (live !== null) port.post({ type: 'status', status: statusOf({ run: live, pace }, host) });
  };
  const savePosition = (): void =>
    void live?.persistence.savePosition(live.conductor.nowUs, { isPaused: !pace.playing, viewedUs });
  const pace = new PlaybackClock({
    nowUs: () => live?.conductor.nowUs ?? 0,
    advance: async (toUs) => {
      if (live === null) return;
      await play({ run: live, pace }, toUs, pausesAtCaptions);
      // While the run plays, the conductor's sync points record the time.
      if (!pace.playing) savePosition();
    },
    changed: () => {
      postStatus();
      savePosition();
    },
    lastCommandId: () => live?.branches.open.commands.at(-1)?.id ?? -1,
    hasStopped: () => failureReported,
    isStarting: () => host !== 'workers',
  });
  const failed = (run: LiveRun, failure: RunFailure): void => {
    pace.play(false);
    failureReported = true;
    void withReplay(run, failure).then((reported) => port.post({ type: 'failed', failure: reported }));
  };
  const refuse = ({ request }: CommandMessage): void =>
    port.post({ type: 'commandDone', request, outcome: { ok: false, reason: 'The cluster did not start.' } });
  const notOpened = (error: unknown): void => {
    if (!failureReported && !closing.signal.aborted)
      port.post({
        type: 'failed',
        failure: { kind: 'assertion', where: 'start', message: errorMessage(error), atUs: 0, replayLink: null },
      });
    failureReported = true;
    for (const message of early.splice(0)) refuse(message);
  };
  const open = async (message: Extract<ToRunWorker, { type: 'open' }>): Promise<void> => {
    const opened = await openRun(message, history.over(message.historyPort), {
      failed,
      disksMoved: postStatus,
      closed: closing.signal,
    });
    const { live: run, hash, startsPaused, skipped, workersReady } = opened;
    live = run;
    viewedUs = opened.viewedUs;
    pausesAtCaptions = message.playsThroughCaptions !== true;
    pace.begin(earlyPlay ?? !startsPaused);
    port.post({
      type: 'opened',
      status: statusOf({ run, pace }, host),
      traceHash: hash,
      runId: run.persistence.runId,
      origin: originOf(run),
      viewedUs,
      skipped,
    });
    postBranches(port, run);
    // Queue them all at once, so that no time passes between them and no later command overtakes them.
    await Promise.all([workersReady, ...early.splice(0).map((command) => handleCommand(port, { run, pace }, command))]);
    host = 'workers';
    postStatus();
    // Preload these modules, so that a power-off or a failure link does not wait for the network. Their users handle
    // load errors.
    void Promise.allSettled([import('../workers/serve-powered-off.ts'), import('../../scenario/links/link.ts')]);
  };

  port.onMessage((message) => {
    switch (message.type) {
      case 'open':
        void open(message).catch(notOpened);
        return;
      case 'historyDied':
        return history.died(message.message);
      case 'frame':
        return pace.frame(message.wallMs);
      case 'play':
      case 'pause':
        if (live === null) earlyPlay = message.type === 'play';
        return pace.play(message.type === 'play');
      case 'viewed':
        viewedUs = message.atUs;
        return savePosition();
      case 'hold':
        return pace.hold();
      case 'release':
        return pace.release(message.resumePlayback);
      case 'speed':
        return pace.setSpeed(message.speed);
      case 'pace':
        return pace.setPace(message.pace);
      case 'close':
        savePosition();
        return void closeRun(live, closing).then(() => port.post({ type: 'closed' }));
      case 'command':
        if (live === null) return failureReported ? refuse(message) : void early.push(message);
        void handleCommand(port, { run: live, pace }, message);
        return;
      default:
        if (live !== null) {
          const run = live;
          serveOpen(port, { run, pace }, message).catch((error: unknown) => {
            // Report only the first failure, because later ones are its consequences.
            if (!failureReported)
              failed(run, {
                kind: 'assertion',
                where: message.type,
                message: errorMessage(error),
                atUs: run.conductor.nowUs,
                problem: null,
              });
          });
        }
    }
  });
}

function statusOf({ run: { persistence }, pace }: RunContext, host: RunStatus['host']): RunStatus {
  const { playing, needsFrames, speed, reachedSpeed } = pace;
  return {
    playing,
    needsFrames,
    speed,
    reachedSpeed,
    host,
    storage: persistence.storage,
    storageReason: persistence.reason,
  };
}

/** Releases the store without waiting for the machines, because the tab's next run waits for it. */
async function closeRun(run: LiveRun | null, closing: AbortController): Promise<void> {
  closing.abort();
  await Promise.all([run?.conductor.close(), run?.persistence.close()]);
}

function originOf({ request: { scenario, seed, intro } }: LiveRun): Pick<RunRequest, 'scenario' | 'seed' | 'intro'> {
  return { scenario, seed, ...(intro === undefined ? {} : { intro }) };
}

/** Sends the branches and the story, which depends on the open branch's commands. */
function postBranches(port: Port<FromRunWorker, ToRunWorker>, { branches, request }: LiveRun): void {
  port.post({ type: 'branches', status: branches.status() });
  port.post({ type: 'story', story: { intro: request.intro ?? null, captions: captionsOf(request, branches.open) } });
}

interface RunContext {
  readonly run: LiveRun;
  readonly pace: PlaybackClock;
}

type OpenMessage = Exclude<
  ToRunWorker,
  {
    type:
      | 'open'
      | 'historyDied'
      | 'frame'
      | 'play'
      | 'pause'
      | 'viewed'
      | 'hold'
      | 'release'
      | 'speed'
      | 'pace'
      | 'close'
      | 'command';
  }
>;

/** Handles the messages that require an open run. */
async function serveOpen(
  port: Port<FromRunWorker, ToRunWorker>,
  driven: RunContext,
  message: OpenMessage,
): Promise<void> {
  const { run, pace } = driven;
  switch (message.type) {
    case 'stepToNextEvent':
      pace.play(false);
      return pace.stepTo(nextEventOf(run, message.of));
    case 'stepToNextLine':
      return pace.stepFromRest(() => run.conductor.findNextLine(run.branches.open.pending));
    case 'playTo':
      return pace.playTo(Math.min(message.atUs, (run.branches.open.pending[0]?.atUs ?? Infinity) + 1));
    case 'runTo':
      await pace.runTo(message.atUs);
      return run.conductor.nowUs > message.atUs ? port.post({ type: 'ranPast', atUs: message.atUs }) : undefined;
    case 'share':
      return share(port, run, message);
    case 'recentRuns':
      return port.post({
        type: 'recentRuns',
        request: message.request,
        runs: await run.persistence.recentRuns(message.action),
      });
    case 'takeOver':
      await run.persistence.takeOver();
      if (run.persistence.runId !== null) port.post({ type: 'stored', runId: run.persistence.runId });
      return port.post({ type: 'status', status: statusOf(driven, 'workers') });
    case 'branch':
      return switchBranch(port, driven, { resumePlayback: true, go: () => beginBranch(run, message.atUs, null) });
    case 'openBranch':
      return switchBranch(port, driven, { resumePlayback: false, go: () => openBranch(run, message.id) });
    case 'replaceScript':
      if (message.atUs !== null) pace.play(false);
      return switchBranch(port, driven, {
        resumePlayback: null,
        go: () => replaceScript(run, message.scenario, message.atUs),
      });
    case 'compare':
      return compare(run, message.id);
    case 'undo':
      return switchBranch(port, driven, { resumePlayback: false, go: () => undo(run) });
    case 'redo':
      return switchBranch(port, driven, { resumePlayback: false, go: () => redo(run) });
    case 'renameBranch':
      await renameBranch(run, message.id, message.name);
      return postBranches(port, run);
    case 'deleteBranch':
      await deleteBranch(run, message.id);
      return postBranches(port, run);
  }
}

interface BranchSwitch {
  /** Null leaves playback as it is. */
  readonly resumePlayback: boolean | null;
  readonly go: () => Promise<{ readonly ok: boolean }>;
}

/** Switches to another branch and notifies the page of the outcome. An exception during the switch ends the run. */
async function switchBranch(
  port: Port<FromRunWorker, ToRunWorker>,
  { run, pace }: RunContext,
  { resumePlayback, go }: BranchSwitch,
): Promise<void> {
  let arrived = false;
  try {
    // Wait for queued commands first, because the latest one is the one to undo.
    arrived = (await pace.travel(() => run.conductor.settled().then(go))).ok;
    if (arrived && resumePlayback !== null) pace.play(resumePlayback);
  } finally {
    postBranches(port, run);
    port.post({ type: 'travelled', arrived });
  }
}

/** Sends the run up to the displayed time with its trace hash. A failed run has no hash. */
async function share(
  port: Port<FromRunWorker, ToRunWorker>,
  run: LiveRun,
  { request, past }: Extract<ToRunWorker, { type: 'share' }>,
): Promise<void> {
  const at = past ?? (await run.conductor.hashes().catch(() => ({ atUs: run.conductor.nowUs, hash: null })));
  port.post({ type: 'shared', request, run: runUpTo(run, at.atUs, at.hash) });
}

/** Returns the time just after the next notable event or scripted command. */
async function nextEventOf(run: LiveRun, of: EventFilter): Promise<InstantUs | null> {
  const atUs = await run.conductor.findNext(HORIZON_US, of);
  const next = run.branches.open.pending[0];
  return of.kind === 'any' && next !== undefined && next.atUs < (atUs ?? Infinity) ? next.atUs + 1 : atUs;
}

/** Converts a failure for the page and adds a link that replays up to it. */
async function withReplay(run: LiveRun, failure: RunFailure): Promise<SessionFailure> {
  const atUs = run.openingUs ?? failure.atUs;
  const shared = runUpTo(run, atUs, null);
  // The link encoder is large and loaded lazily. If it does not load in time, the failure is reported without a link.
  const encoded = import('../../scenario/links/link.ts').then(({ encodeLink }) => encodeLink(shared)).catch(() => null);
  const link = await Promise.race([encoded, new Promise<null>((giveUp) => setTimeout(giveUp, LINK_TIMEOUT_MS, null))]);
  return {
    kind: failure.kind,
    where: failure.where,
    message: failure.message,
    atUs,
    replayLink: link?.ok === true ? link.link : null,
  };
}

type CommandMessage = Extract<ToRunWorker, { type: 'command' }>;

/** Issues a command and sends the outcome. A command in the past creates a branch first. */
async function handleCommand(
  port: Port<FromRunWorker, ToRunWorker>,
  { run, pace }: RunContext,
  { request, command, pastUs }: CommandMessage,
): Promise<void> {
  const issue = async (): Promise<CommandDone['outcome']> => {
    // Forms, the terminal and embedding pages get the limits of links and files, so that every run can be saved.
    const parsed = parseCommand(command);
    if (!parsed.ok) return { ok: false, reason: `${parsed.path} ${parsed.reason}` };
    const begun = pastUs === null ? { ok: true as const } : await beginBranch(run, pastUs, command);
    return begun.ok ? issueToRun(run, command) : begun;
  };
  const outcome = await (pastUs === null ? issue() : pace.travel(issue)).catch((error: unknown) => ({
    ok: false as const,
    reason: errorMessage(error),
  }));
  if (outcome.ok) run.branches.clearRedoStack();
  if (outcome.ok && pastUs !== null) pace.play(true);
  port.post({ type: 'commandDone', request, outcome });
  postBranches(port, run);
  if (pastUs !== null) port.post({ type: 'travelled', arrived: outcome.ok });
  if (outcome.ok) pace.nudgeIfPaused();
}

/** Plays one frame, which ends early at a caption that pauses. */
async function play({ run, pace }: RunContext, toUs: InstantUs, pausesAtCaptions: boolean): Promise<void> {
  const pauseUs = pace.playing && pausesAtCaptions ? captionPauseUs(run, run.conductor.nowUs, toUs) : null;
  // A scripted command starts a story, whose first steps Auto must not skip.
  const scriptedUs = pace.isPaced ? (run.branches.open.pending[0]?.atUs ?? Infinity) : Infinity;
  const untilUs = Math.min(pauseUs ?? toUs, scriptedUs);
  await advance(run, untilUs);
  if (untilUs === pauseUs) pace.play(false);
}

/** Runs to `targetUs` and issues the scripted commands at their times. */
async function advance(run: LiveRun, targetUs: InstantUs): Promise<void> {
  const { pending } = run.branches.open;
  for (;;) {
    const next = pending[0];
    if (next === undefined || next.atUs > targetUs) return run.conductor.advanceTo(targetUs);
    await run.conductor.advanceTo(next.atUs);
    // The command stays pending until it is issued, so that a link made in the meantime includes it.
    await issueToRun(run, next.command);
    pending.shift();
  }
}

type CommandDone = Extract<FromRunWorker, { type: 'commandDone' }>;

async function issueToRun(run: LiveRun, command: Command): Promise<CommandDone['outcome']> {
  const outcome = await run.conductor.command(command);
  if (!outcome.ok) return outcome;
  run.branches.open.commands.push(outcome.issued);
  return { ok: true, commandId: outcome.issued.id };
}

/** Returns a shareable run that opens at the given time and contains all issued and pending commands. */
function runUpTo(run: LiveRun, momentUs: InstantUs, traceHash: string | null): SharedRun {
  const { open } = run.branches;
  const commands = [...open.commands.map(({ atUs, command }) => ({ atUs, command })), ...open.pending];
  return {
    ...originOf(run),
    script: 'replaced',
    commands,
    momentUs,
    engineVersion: ENGINE_VERSION,
    traceHash,
    branch: run.request.branch,
    look: {},
  };
}
