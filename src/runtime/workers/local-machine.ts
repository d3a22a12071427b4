import { codecsFor } from '../compression/load-codecs.ts';
import { loadPrograms } from './load-programs.ts';
import { localPorts } from './local-port.ts';
import { serveMachine } from './machine-host.ts';
import type { FromMachine, Port, ToMachine } from './messages.ts';
import { openDevice } from './open-device.ts';

/** Starts a machine in this thread. It has its own disk and speaks the same protocol as a machine in a Worker. */
export function spawnLocalMachine(): Port<ToMachine, FromMachine> {
  const [port, end] = localPorts<ToMachine, FromMachine>();
  serveMachine(end, { openDevice, codecsFor, programsOf: loadPrograms, sharesThread: true });
  return {
    ...port,
    // No Worker ends here, which would close the machine's database.
    close: () => {
      port.post({ type: 'close' });
      port.close();
    },
  };
}
