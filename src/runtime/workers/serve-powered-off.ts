import { assert, AssertionError } from '../../engine/kernel/assert.ts';
import { codecsFor } from '../compression/load-codecs.ts';
import { localPorts } from './local-port.ts';
import { serveMachine } from './machine-host.ts';
import type { FromMachine, Port, ToMachine } from './messages.ts';

/** Runs a powered-off machine in this thread. It still receives packets but persists nothing. */
export function servePoweredOff(): Port<ToMachine, FromMachine> {
  const [port, end] = localPorts<ToMachine, FromMachine>();
  serveMachine(end, {
    openDevice: async ({ checkpoint }) => ({ diskWriter: NO_DISK_WRITER, disk: checkpoint.state.disk }),
    codecsFor,
    programsOf: async () => NO_PROGRAMS,
  });
  return port;
}

function noProcess(): never {
  throw new AssertionError('expected no process while the power is off');
}

const NO_PROGRAMS = { initProcess: noProcess, stepProcess: noProcess };

const NO_DISK_WRITER = {
  commit: async (): Promise<void> => assert(false, 'no change of the device while the power is off'),
  close: async (): Promise<void> => undefined,
};
