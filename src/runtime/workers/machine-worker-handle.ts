import { assert } from '../../engine/kernel/assert.ts';
import type { InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import type { TraceHashState } from '../../engine/kernel/hash.ts';
import type { MachineEvent, Topology } from '../../engine/machine/contract.ts';
import type { RunnerCheckpoint } from '../../engine/machine/runner.ts';
import type { StorageFailure } from '../storage/contract.ts';
import type { PoweredOffMachine, FromMachine, MachineStorage, PacketBundle, Port, ToMachine } from './messages.ts';
import { needsDevice } from './needs-device.ts';
import { download } from '../../downloads/download.ts';

/** The parameters that every machine receives at boot. */
export interface BootParams {
  readonly seed: number;
  readonly epochMs: number;
  readonly topology: Topology;
  readonly usesZstd: boolean;
  readonly atUs: InstantUs;
}

export interface MachineWorkerHandleOptions {
  spawn(host: string, rank: MachineRank): Port<ToMachine, FromMachine>;
  storageOf(host: string): MachineStorage;
}

/** A fatal error in a machine Worker. */
export class MachineFailure extends Error {
  readonly kind: 'assertion' | 'storage';
  readonly host: string;
  readonly problem: StorageFailure['kind'] | null;

  constructor(host: string, failed: Extract<FromMachine, { type: 'failed' }>) {
    super(failed.message);
    this.name = 'MachineFailure';
    this.kind = failed.kind;
    this.host = host;
    this.problem = failed.problem;
  }
}

type WindowDone = Extract<FromMachine, { type: 'windowDone' }>;

/**
 * The conductor's handle for one machine: its Worker, its next event time and its queued input. A powered-off machine
 * has no Worker. Its incoming packets are handled in this thread, and its disk stays in storage until the next start.
 */
export class MachineWorkerHandle {
  readonly rank: MachineRank;
  readonly host: string;
  nextUs: InstantUs = Infinity;
  flushSequence: number;
  private readonly options: MachineWorkerHandleOptions;
  private packets: PacketBundle[] = [];
  private events: MachineEvent[] = [];
  private topology: Topology | null = null;
  private port: Port<ToMachine, FromMachine>;
  private poweredOff: PoweredOffMachine | null = null;
  /** The single request in flight. */
  private pendingRequest: { answer(message: FromMachine): void } | null = null;
  /** Set once the Worker has failed, even if no request was pending. */
  private failed: Extract<FromMachine, { type: 'failed' }> | null = null;

  constructor(machine: RunnerCheckpoint, options: MachineWorkerHandleOptions) {
    this.rank = machine.spec.rank;
    this.host = machine.spec.host;
    this.flushSequence = machine.state.disk.flushSequence;
    this.options = options;
    this.port = this.connect(options.spawn(this.host, this.rank));
  }

  async boot(
    checkpoint: RunnerCheckpoint,
    params: BootParams,
    storage: MachineStorage = this.options.storageOf(this.host),
  ): Promise<void> {
    const booted = await this.ask({ type: 'boot', ...params, checkpoint, storage });
    assert(booted.type === 'booted', 'a boot to be answered');
    this.nextUs = booted.nextUs;
    if (booted.poweredOff !== null) await this.releaseWorker(booted.poweredOff, params);
  }

  /** Returns whether the Worker is running and can be reused. */
  isAwake(): boolean {
    return this.poweredOff === null && this.failed === null;
  }

  /** Reboots the machine from another checkpoint in the existing Worker. */
  bootAgain(checkpoint: RunnerCheckpoint, params: BootParams): Promise<void> {
    this.packets = [];
    this.events = [];
    this.topology = null;
    this.flushSequence = checkpoint.state.disk.flushSequence;
    return this.boot(checkpoint, params);
  }

  /** Queues packets for the next window. */
  takePackets(bundle: PacketBundle, firstArrivalUs: InstantUs): void {
    this.packets.push(bundle);
    this.nextUs = Math.min(this.nextUs, firstArrivalUs);
  }

  /**
   * Queues a command's event for the next window. A powered-off machine first gets a new Worker if the event needs its
   * disk.
   */
  async takeEvent(event: MachineEvent, params: BootParams): Promise<void> {
    if (this.poweredOff !== null && needsDevice(event.input)) return this.wake(event, params, this.poweredOff);
    this.events.push(event);
    this.nextUs = Math.min(this.nextUs, event.atUs);
  }

  setTopology(topology: Topology): void {
    this.topology = topology;
  }

  async runWindow(endUs: InstantUs, params: BootParams): Promise<WindowDone> {
    const { packets, events, topology } = this;
    this.packets = [];
    this.events = [];
    this.topology = null;
    const answer = await this.ask(
      { type: 'window', endUs, packets, events, topology, usesZstd: params.usesZstd },
      packets.filter((bundle) => bundle instanceof ArrayBuffer),
    );
    assert(answer.type === 'windowDone', 'a window to be answered');
    this.nextUs = answer.nextUs;
    if (answer.flushSequence !== null) this.flushSequence = answer.flushSequence;
    if (answer.poweredOff !== null) await this.releaseWorker(answer.poweredOff, params);
    if (answer.powerCycled !== null) await this.bootInNewWorker(answer.powerCycled, params);
    return answer;
  }

  async lanes(): Promise<TraceHashState> {
    const answer = await this.ask({ type: 'lanes' });
    assert(answer.type === 'lanes', 'lanes to be answered');
    return answer.lanes;
  }

  /** Shuts the Worker down gracefully after it closes its device. */
  retire(): void {
    this.port.post({ type: 'close' });
  }

  /** Terminates the Worker immediately. */
  terminate(): void {
    this.pendingRequest = null;
    this.port.close();
  }

  private async releaseWorker(poweredOff: PoweredOffMachine, params: BootParams): Promise<void> {
    this.port.close();
    // Imported lazily, because nothing else in this Worker needs the engine.
    const { servePoweredOff: serveWithoutPower } = await download(() => import('./serve-powered-off.ts'));
    this.port = this.connect(serveWithoutPower());
    const booted = await this.ask({
      type: 'boot',
      ...params,
      checkpoint: poweredOff.checkpoint,
      storage: { kind: 'memory' },
    });
    assert(booted.type === 'booted', 'a boot to be answered');
    this.poweredOff = poweredOff;
  }

  private async wake(event: MachineEvent, params: BootParams, { hashes }: PoweredOffMachine): Promise<void> {
    const arrivalUs = this.nextUs;
    const answer = await this.ask({ type: 'checkpoint', event });
    assert(answer.type === 'checkpoint', 'a checkpoint to be answered');
    await this.bootInNewWorker({ checkpoint: answer.checkpoint, hashes }, params);
    this.nextUs = Math.min(this.nextUs, arrivalUs);
  }

  private async bootInNewWorker({ checkpoint, hashes }: PoweredOffMachine, params: BootParams): Promise<void> {
    this.port.close();
    this.poweredOff = null;
    this.port = this.connect(this.options.spawn(this.host, this.rank));
    const retained = this.options.storageOf(this.host);
    const storage: MachineStorage =
      hashes === null || retained.kind === 'memory'
        ? { kind: 'memory' }
        : { kind: 'left', database: retained.database, hashes };
    await this.boot(checkpoint, params, storage);
  }

  private connect(port: Port<ToMachine, FromMachine>): Port<ToMachine, FromMachine> {
    port.onMessage((message) => {
      // Ignore late messages from a terminated Worker.
      if (this.port !== port) return;
      if (message.type === 'failed') this.failed = message;
      const { pendingRequest } = this;
      this.pendingRequest = null;
      pendingRequest?.answer(message);
    });
    return port;
  }

  /** Sends a request to the machine. Rejects if the machine has failed. */
  private ask(message: ToMachine, transfer: Transferable[] = []): Promise<FromMachine> {
    return new Promise((resolve, reject) => {
      if (this.failed !== null) return reject(new MachineFailure(this.host, this.failed));
      this.pendingRequest = {
        answer: (answer) =>
          answer.type === 'failed' ? reject(new MachineFailure(this.host, answer)) : resolve(answer),
      };
      this.port.post(message, transfer);
    });
  }
}
