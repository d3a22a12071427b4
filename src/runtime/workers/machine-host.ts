import type { Codecs } from '../../engine/kernel/codecs.ts';
import { AssertionError } from '../../engine/kernel/assert.ts';
import type { InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import type { DiskState, Packet, MachineEvent } from '../../engine/machine/contract.ts';
import { programGroupOf, type ProgramGroup, type Programs } from '../../engine/machine/process-kinds.ts';
import {
  acceptEvent,
  acceptPacket,
  checkpointRunner,
  newOutput,
  nextEventUs,
  restoreRunner,
  runWindow,
  type DeviceChange,
  type Runner,
} from '../../engine/machine/runner.ts';
import { decodePackets, encodePackets } from './packets.ts';
import { StorageError } from '../storage/contract.ts';
import { withoutContent } from '../storage/offloaded-content.ts';
import type { PoweredOffMachine, FromMachine, OutboundPackets, Port, ToMachine } from './messages.ts';
import { needsDevice } from './needs-device.ts';

/** Persists a machine's device. The simulation decides when changes reach it. */
export interface DeviceWriter {
  /** Commits the changes of one window in one transaction; resolves when they are durable. */
  commit(changes: readonly DeviceChange[], atUs: InstantUs): Promise<void>;
  close(): Promise<void>;
}

/** An open device writer and the disk to boot from, including its content. */
export interface OpenedDevice {
  readonly diskWriter: DeviceWriter;
  readonly disk: DiskState;
}

/** Returns the codecs for a machine. Once it has resolved for a run that uses zstd, the codecs include zstd. */
export type CodecsFor = (run: { readonly usesZstd: boolean }) => Promise<Codecs>;

export type OpenDevice = (boot: Extract<ToMachine, { type: 'boot' }>) => Promise<OpenedDevice>;

/** The dependencies that the host environment provides to a machine. */
export interface MachineDependencies {
  readonly openDevice: OpenDevice;
  readonly codecsFor: CodecsFor;
  readonly programsOf: (group: ProgramGroup) => Promise<Programs>;
  /** True if all machines run in this thread. Their packets are then not encoded, and their logs share the records. */
  readonly sharesThread?: boolean;
}

/**
 * Implements a machine Worker with one runner and one device. Device changes are committed before a window completes,
 * so slow storage slows the run but never changes it. On power loss the machine writes the surviving data, closes its
 * device and returns its checkpoint, so that its Worker can end.
 */
export function serveMachine(
  port: Port<FromMachine, ToMachine>,
  { openDevice, codecsFor, programsOf, sharesThread = false }: MachineDependencies,
): void {
  let runner: Runner | null = null;
  let device: DeviceWriter | null = null;
  let isPersisted = false;
  const powerDown = async (poweredOff: Runner): Promise<PoweredOffMachine> => {
    await device?.close();
    return toPoweredOffMachine(poweredOff, isPersisted);
  };
  let queue: Promise<void> = Promise.resolve();
  const handle = async (message: ToMachine): Promise<void> => {
    switch (message.type) {
      case 'boot': {
        const { seed, epochMs, topology } = message;
        const { spec, state, events } = message.checkpoint;
        await device?.close();
        const [opened, programs] = await Promise.all([openDevice(message), programsOf(programGroupOf(spec.process))]);
        runner = restoreRunner(
          { programs, seed, epochMs, topology, codecs: await codecsFor(message) },
          { spec, state: { ...state, disk: opened.disk }, events },
        );
        runner.lastUs = message.atUs;
        device = opened.diskWriter;
        isPersisted = message.storage.kind !== 'memory';
        return port.post({
          type: 'booted',
          nextUs: nextEventUs(runner),
          poweredOff: isPoweredOff(runner) ? await powerDown(runner) : null,
        });
      }
      case 'window':
        if (message.usesZstd) await codecsFor(message);
        return runMachineWindow(
          port,
          { runner: requireBooted(runner), device: requireBooted(device), powerDown, sharesThread },
          message,
        );
      case 'checkpoint':
        acceptEvent(requireBooted(runner), message.event);
        return port.post({ type: 'checkpoint', checkpoint: checkpointRunner(requireBooted(runner)) });
      case 'lanes':
        return port.post({
          type: 'lanes',
          lanes: requireBooted(runner).state.lanes,
          stepCount: requireBooted(runner).state.stepCount,
        });
      case 'close':
        await device?.close();
        return port.close();
    }
  };
  port.onMessage((message) => {
    queue = queue.then(() => handle(message)).catch((error: unknown) => port.post(failure(error)));
  });
}

function requireBooted<T>(value: T | null): T {
  if (value === null) throw new AssertionError('expected a machine that has booted');
  return value;
}

/** Converts a fatal error to a message for the page. */
function failure(error: unknown): FromMachine {
  const cause = error instanceof Error ? error : new Error(String(error));
  const problem = cause instanceof StorageError ? cause.problem.kind : null;
  return {
    type: 'failed',
    kind: problem === null ? 'assertion' : 'storage',
    problem,
    message: cause.message,
    stack: cause.stack ?? '',
  };
}

/** Returns whether the machine is powered off with no pending event that needs its disk. */
function isPoweredOff(runner: Runner): boolean {
  return runner.state.power === 'off' && !runner.heap.items.some(({ input }) => needsDevice(input));
}

/** Returns whether the machine lost power and got it back within one window, and has not read its disk since. */
function wasPowerCycled({ state }: Runner, events: readonly MachineEvent[]): boolean {
  return (
    events.some(({ input }) => input.type === 'command' && input.command.type === 'powerOff') &&
    state.process.status === 'starting' &&
    state.disk.cache === state.disk.device
  );
}

function toPoweredOffMachine(runner: Runner, isPersisted: boolean): PoweredOffMachine {
  const checkpoint = checkpointRunner(runner);
  if (!isPersisted) return { checkpoint, hashes: null };
  const { disk, hashes } = withoutContent(checkpoint.state.disk);
  return { checkpoint: { ...checkpoint, state: { ...checkpoint.state, disk } }, hashes };
}

interface Booted {
  readonly runner: Runner;
  readonly device: DeviceWriter;
  readonly sharesThread: boolean;
  powerDown(runner: Runner): Promise<PoweredOffMachine>;
}

async function runMachineWindow(
  port: Port<FromMachine, ToMachine>,
  booted: Booted,
  window: Extract<ToMachine, { type: 'window' }>,
): Promise<void> {
  const { runner, device } = booted;
  const wasPoweredOff = isPoweredOff(runner);
  if (window.topology !== null) runner.environment.topology = window.topology;
  for (const bundle of window.packets)
    for (const packet of bundle instanceof ArrayBuffer ? decodePackets(bundle) : bundle) acceptPacket(runner, packet);
  for (const event of window.events) acceptEvent(runner, event);
  const output = newOutput();
  runWindow(runner, window.endUs, output);
  const last = output.deviceChanges[output.deviceChanges.length - 1];
  if (last !== undefined) await device.commit(output.deviceChanges, window.endUs);
  const packets = outbound(output.packets, booted);
  const poweredOff = !wasPoweredOff && isPoweredOff(runner) ? await booted.powerDown(runner) : null;
  const powerCycled = wasPowerCycled(runner, window.events) ? await booted.powerDown(runner) : null;
  port.post(
    {
      type: 'windowDone',
      nextUs: nextEventUs(runner),
      packets,
      stepCount: output.stepCount,
      flushSequence: last?.flushSequence ?? null,
      poweredOff,
      powerCycled,
    },
    packets.map(({ bundle }) => bundle).filter((bundle) => bundle instanceof ArrayBuffer),
  );
}

/** Returns one bundle for each receiver. */
function outbound(packets: readonly Packet[], { sharesThread }: Booted): OutboundPackets[] {
  const byReceiver = new Map<MachineRank, Packet[]>();
  for (const packet of packets) {
    const list = byReceiver.get(packet.to);
    if (list === undefined) byReceiver.set(packet.to, [packet]);
    else list.push(packet);
  }
  const all: OutboundPackets[] = [];
  for (const [to, list] of byReceiver) {
    const firstArrivalUs = list.reduce((min, packet) => Math.min(min, packet.arrivesUs), Infinity);
    all.push({ to, firstArrivalUs, bundle: sharesThread ? list : encodePackets(list) });
  }
  return all;
}
