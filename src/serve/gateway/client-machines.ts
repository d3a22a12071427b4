import { LIMITS } from '../../engine/kernel/limits.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import type { ServedRun } from '../run/served-run.ts';
import { ClusterError } from '../run/api.ts';

const MAX_NAME_CHARS = 48;
/** The names that servers have, or may get later. */
const SERVER_NAME = /^(b|c|zk)\d+$/;
const SHARED_CLIENT_ID = 'other-clients';

/** The machines that represent real clients, one for each `client.id`. */
export class ClientMachines {
  /** The machines' names, by `client.id`. */
  readonly names = new Map<string, string>();
  /** The IP address of each machine's latest connection, by machine name. */
  readonly ips = new Map<string, string | undefined>();
  private readonly run: ServedRun;
  private readonly maxCount: number;

  constructor(run: ServedRun, maxCount: number) {
    this.run = run;
    this.maxCount = maxCount;
  }

  /** Returns the name of a client's machine, and adds the machine on first use. */
  machineOf(sentId: string): string {
    const shortId = sentId.slice(0, LIMITS.nameChars);
    const clientId = this.names.has(shortId) || this.names.size < this.maxCount ? shortId : SHARED_CLIENT_ID;
    const known = this.names.get(clientId);
    if (known !== undefined) return known;
    const name = this.freeName(clientId);
    this.run.issue({ type: 'addExternalClient', name, clientId });
    this.names.set(clientId, name);
    return name;
  }

  /** Returns the machine of a client for a fault, which must not strike the other clients of a shared machine. */
  ownMachineOf(clientId: string): string {
    if (this.names.has(clientId.slice(0, LIMITS.nameChars)) || this.names.size < this.maxCount)
      return this.machineOf(clientId);
    throw new ClusterError(
      `The client ${JSON.stringify(clientId)} has no links of its own, because ${this.maxCount} other client ids came first.`,
    );
  }

  private freeName(clientId: string): string {
    const plain =
      clientId
        .replace(/[^\w.-]+/g, '_')
        .replace(/^[._]+/, '')
        .slice(0, MAX_NAME_CHARS) || 'client';
    const base = SERVER_NAME.test(plain) ? `${plain}-client` : plain;
    let name = base;
    for (let count = 2; runnerOf(this.run.world, name) !== undefined; count++) name = `${base}-${count}`;
    return name;
  }
}
