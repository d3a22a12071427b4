import { codecsFor } from '../compression/load-codecs.ts';
import { loadPrograms } from './load-programs.ts';
import { serveMachine } from './machine-host.ts';
import type { FromMachine, ToMachine } from './messages.ts';
import { openDevice } from './open-device.ts';
import { portOf, type MessageEnd } from './worker-port.ts';
import { connectToParent } from '../../downloads/connect-to-parent.ts';

/** The entry point of a machine Worker, which owns one runner and its device database. */
const scope = self as unknown as MessageEnd & { close(): void };

connectToParent();
serveMachine(
  portOf<FromMachine, ToMachine>(scope, () => scope.close()),
  { openDevice, codecsFor, programsOf: loadPrograms },
);
