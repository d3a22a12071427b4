import type { InstantUs } from '../../engine/kernel/units.ts';
import { hasTarget } from '../../engine/world/command.ts';
import { SAMPLE_US } from '../../projection/metrics/recorder.ts';
import type { FromControl } from '../../runtime/api/control.ts';
import type { FromViewPort, ToViewPort } from '../../runtime/api/messages.ts';
import type { CommandOutcome } from '../../runtime/api/session.ts';
import type { RecordedRun } from '../../runtime/history/recorded-run.ts';
import { RunPublisher } from '../../runtime/history-worker/run-publisher.ts';
import { parseCommand } from '../../scenario/format/parse-command.ts';
import type { ServedRun } from '../run/served-run.ts';
import type { HistoryWindow } from './history-window.ts';
import type { PageMessage } from './parse-message.ts';
import { withoutSecrets } from '../../engine/configs/secret-configs.ts';
import type { SecurityProtocol } from '../../engine/networks/listeners.ts';
import { watchedPanels } from '../../runtime/history-worker/watched-panels.ts';

/** The cluster that pages attach to. */
export interface AttachTarget {
  readonly run: ServedRun;
  readonly window: HistoryWindow;
  readonly securityProtocol: SecurityProtocol;
  readonly bootstrapServers: () => readonly string[];
}

/** The connection to one page. */
export interface PageConnection {
  readonly send: (message: FromControl) => void;
  /** Ends the connection after an error in computing the page's data. */
  readonly fail: (error: unknown) => void;
}

/**
 * Serves one page with the publisher that the history Worker uses. A page that leaves the present gets a frozen copy of
 * the history, so the moment that it inspects cannot expire while the cluster runs on.
 */
export class AttachedPage {
  /** Stops observing the run. */
  readonly detach: () => void;
  private readonly target: AttachTarget;
  private readonly connection: PageConnection;
  private readonly recorded: RecordedRun;
  private readonly publisher: RunPublisher;
  private toPublisher: (message: ToViewPort) => void = () => undefined;
  /** The start of the frozen history, or null while the page shows the present. */
  private frozenStartUs: InstantUs | null = null;
  private nextSampleUs: InstantUs;
  private lastStatus = '';

  constructor(target: AttachTarget, connection: PageConnection) {
    this.target = target;
    this.connection = connection;
    const { live } = target.window;
    this.recorded = target.window.newRecording();
    this.nextSampleUs = (Math.floor(live.world.nowUs / SAMPLE_US) + 1) * SAMPLE_US;
    this.publisher = new RunPublisher(
      {
        post: (message) => this.publish(message),
        onMessage: (handle) => (this.toPublisher = handle),
        close: () => undefined,
      },
      watchedPanels,
    );
    this.publisher.switchTo(live, this.recorded);
    this.sendStatus();
    // The publisher also feeds its story, which must not hear of the present while it shows a frozen history.
    this.detach = target.run.subscribe({
      trace: (record) =>
        this.guard(() =>
          this.frozenStartUs === null ? this.publisher.traced(record) : this.recorded.traced(record, live.world),
        ),
      packets: (packets) =>
        this.guard(() => (this.frozenStartUs === null ? this.publisher : this.recorded).sent(live.world, packets)),
      afterStep: (runner) => (this.frozenStartUs === null ? this.publisher.stepped(runner) : undefined),
      advanced: () => this.guard(() => this.onAdvanced()),
    });
  }

  receive(message: PageMessage): void {
    this.guard(() => {
      if (message.type === 'command')
        return this.connection.send({
          type: 'commandDone',
          request: message.request,
          outcome: this.issue(message.command),
        });
      if (message.type === 'look' && this.frozenStartUs === null) this.freeze();
      // An idle run sleeps until its next event, but the page's clock must keep moving.
      if (message.type === 'want' && this.frozenStartUs === null) this.target.run.wake();
      this.toPublisher(message);
    });
  }

  private issue(value: unknown): CommandOutcome {
    const parsed = parseCommand(value);
    if (!parsed.ok) return { ok: false, reason: `${parsed.path} ${parsed.reason}`.trim() };
    if (hasTarget(parsed.value, 'external'))
      return { ok: false, reason: `Only a real client's connection can issue ${parsed.value.type}.` };
    const outcome = this.target.run.issue(withoutSecrets(parsed.value));
    return outcome.ok ? { ok: true, commandId: outcome.issued.id } : outcome;
  }

  private freeze(): void {
    const frozen = this.target.window.freeze();
    this.frozenStartUs = frozen.startUs;
    this.publisher.switchTo(frozen, this.recorded);
    this.sendStatus();
  }

  private publish(message: FromViewPort): void {
    this.connection.send(message);
    if (message.type !== 'looked' || !message.atHead) return;
    this.frozenStartUs = null;
    this.publisher.switchTo(this.target.window.live, this.recorded);
  }

  private onAdvanced(): void {
    const { world } = this.target.window.live;
    // The run does not stop at the sample times, so each sample reads the first state after its time.
    for (; this.nextSampleUs <= world.nowUs; this.nextSampleUs += SAMPLE_US)
      this.recorded.sample({ ...world, nowUs: this.nextSampleUs });
    if (this.frozenStartUs !== null) return;
    this.sendStatus();
    this.publisher.advanced();
  }

  /** Sends the status if it has changed. The start is rounded up to seconds, because it moves often under load. */
  private sendStatus(): void {
    const startUs = this.frozenStartUs ?? this.target.window.live.startUs;
    const historyStartUs = Math.ceil(startUs / 1_000_000) * 1_000_000;
    const key = `${historyStartUs} ${this.target.run.world.runners.length}`;
    if (key === this.lastStatus) return;
    this.lastStatus = key;
    const { bootstrapServers, securityProtocol } = this.target;
    this.connection.send({ type: 'status', bootstrapServers: bootstrapServers(), securityProtocol, historyStartUs });
  }

  /** Confines an error to this page. One that reached the run would end the cluster. */
  private guard(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.connection.fail(error);
    }
  }
}
