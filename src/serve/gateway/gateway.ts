import type { Socket } from 'node:net';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { ExternalOutput } from '../../engine/machine/contract.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { brokerHost, BROKER_PORT } from '../../engine/metadata/hosts.ts';
import { scenarioFeatures } from '../../engine/world/scenario-features.ts';
import { runnerOf, isCut } from '../../engine/world/world-state.ts';
import { ClusterError } from '../run/api.ts';
import type { ServedRun } from '../run/served-run.ts';
import { forRealClient } from './advertise.ts';
import { BrokerPort } from './broker-port.ts';
import { ClientMachines } from './client-machines.ts';
import { Connection, type ConnectionContext } from './connection.ts';
import type { GatewayLimits } from './limits.ts';
import { MemoryBudget } from './memory-budget.ts';
import { lenientSettingsCheck } from './lenient-settings.ts';
import { PendingFaults } from './pending-faults.ts';
import type { SaslUsers } from '../security/sasl-users.ts';
import type { Address } from '../../engine/kernel/address.ts';
import type { TrafficObserver } from './traffic.ts';
import type { SecurityProtocol } from '../../engine/networks/listeners.ts';

export interface GatewayOptions {
  readonly host: string;
  readonly advertisedHost: string;
  /** The first broker's port, from which the others count up. With 0, each broker gets a free port. */
  readonly port: number;
  readonly limits: GatewayLimits;
  readonly memoryMiB: number;
  readonly wrapInTls: ((socket: Socket) => Socket) | null;
  readonly users: SaslUsers | null;
  readonly log: (line: string) => void;
}

interface Endpoint {
  readonly port: BrokerPort;
  /** The last error in opening the port, which is logged only once. */
  error: string | null;
}

const MAX_PORT = 65_535;

/** Connects real TCP sockets to a served run. Each broker has a port, which is open while the broker listens. */
export class Gateway {
  readonly clients: ClientMachines;
  readonly faults: PendingFaults;
  readonly observers: TrafficObserver[] = [];
  private readonly run: ServedRun;
  private readonly options: GatewayOptions;
  private readonly context: ConnectionContext;
  /** The brokers' ports, by broker id. */
  private readonly endpoints = new Map<number, Endpoint>();
  private readonly connections = new Map<number, Connection>();
  /** Every open socket, including those that are still writing their last responses. */
  private readonly sockets = new Set<Socket>();
  private nextConnectionId = 1;
  private hasLoggedLimit = false;

  constructor(run: ServedRun, options: GatewayOptions) {
    this.run = run;
    this.options = options;
    this.clients = new ClientMachines(run, options.limits.clientIds);
    this.faults = new PendingFaults(run, options.log);
    const budget = new MemoryBudget(run.world, options);
    this.context = {
      run,
      budget,
      faults: this.faults,
      observers: this.observers,
      users: options.users,
      checkSettings: lenientSettingsCheck(run, options.log),
      features: scenarioFeatures(run.scenario),
      limits: options.limits,
      clients: this.clients,
      totals: { pendingBytes: 0, incompleteBytes: 0 },
      waiting: new Set(),
      log: options.log,
      hasDelivered: (client, connection) => this.hasDelivered(client, connection),
      onClosed: ({ id }) => this.connections.delete(id),
    };
    for (const { brokerId } of run.scenario.cluster.brokers) this.endpointOf(brokerId);
    run.subscribe({
      command: ({ command }) => {
        if (command.type === 'addBroker') this.endpointOf(command.brokerId);
      },
      trace: (record) => budget.onTrace(record),
      external: (output) => this.onOutput(output),
      advanced: () => this.onAdvanced(),
      stopped: () => this.close(),
    });
  }

  get brokerIds(): number[] {
    return [...this.endpoints.keys()];
  }

  get securityProtocol(): SecurityProtocol {
    const transport = this.options.wrapInTls === null ? 'PLAINTEXT' : 'SSL';
    return this.options.users === null ? transport : `SASL_${transport}`;
  }

  /** Returns the address that clients use for a broker. */
  addressOf(brokerId: number): Address {
    return { host: this.options.advertisedHost, port: this.endpointOf(brokerId).port.address.port };
  }

  /** Opens a broker's port, and rejects with a `ClusterError` if it is not available. */
  async open(brokerId: number): Promise<void> {
    const { port } = this.endpointOf(brokerId);
    if (port.address.port > MAX_PORT)
      throw new ClusterError(`broker ${brokerId} would need port ${port.address.port}; choose a lower first port`);
    await port.open();
  }

  /** Resets every client's connection to a broker. */
  resetConnections(brokerId: number): void {
    for (const connection of this.connectionsTo(brokerId)) connection.abort();
  }

  /** Makes a connection end with a reset instead of a clean close, if it ends before its first response. */
  resetIfUnanswered(connectionId: number): void {
    const connection = this.connections.get(connectionId);
    if (connection?.hasResponded === false) connection.isBroken = true;
  }

  /** Returns an id that no other simulated connection of this run has. */
  newConnectionId(): number {
    return this.nextConnectionId++;
  }

  private connectionsTo(brokerId: number): Connection[] {
    return [...this.connections.values()].filter((connection) => connection.brokerId === brokerId);
  }

  private endpointOf(brokerId: number): Endpoint {
    const known = this.endpoints.get(brokerId);
    if (known !== undefined) return known;
    const { host, port: first, log } = this.options;
    const address = { host, port: first === 0 ? 0 : first + this.endpoints.size };
    const endpoint = {
      port: new BrokerPort(address, { accept: (socket) => this.accept(brokerId, socket), log }),
      error: null,
    };
    this.endpoints.set(brokerId, endpoint);
    return endpoint;
  }

  private accept(brokerId: number, accepted: Socket): void {
    const limit = this.options.limits.connections;
    if (this.sockets.size >= limit) {
      if (!this.hasLoggedLimit) this.options.log(`New connections are closed, because ${limit} are open.`);
      this.hasLoggedLimit = true;
      accepted.destroy();
      return;
    }
    this.hasLoggedLimit = false;
    const socket = this.options.wrapInTls?.(accepted) ?? accepted;
    this.sockets.add(socket);
    socket.on('close', () => this.sockets.delete(socket));
    const id = this.newConnectionId();
    this.connections.set(id, new Connection({ tcp: accepted, stream: socket }, { id, brokerId }, this.context));
  }

  private onOutput({ connection: id, message }: ExternalOutput): void {
    const connection = this.connections.get(id);
    if (connection === undefined) return;
    if (message?.kind === 'response')
      connection.respond(
        forRealClient(
          message,
          this.context.features,
          (host) => this.addressOfHost(host),
          (machine) => this.clients.ips.get(machine),
          this.securityProtocol,
        ),
      );
    else if (this.brokerOf(connection.brokerId)?.state.process.status === 'killed') connection.reset();
    else connection.end();
  }

  private addressOfHost(host: string): Address | undefined {
    const brokerId = this.brokerIds.find((id) => brokerHost(id) === host);
    return brokerId === undefined ? undefined : this.addressOf(brokerId);
  }

  private onAdvanced(): void {
    for (const [brokerId, endpoint] of this.endpoints) {
      const broker = this.brokerOf(brokerId);
      // A machine that has lost power has forgotten its connections, so it can only reset them once it is back.
      if (broker?.state.power === 'off')
        for (const connection of this.connectionsTo(brokerId)) connection.isBroken = true;
      const accepts = acceptsConnections(broker);
      if (accepts === endpoint.port.isOpen) continue;
      if (accepts) this.reopen(brokerId, endpoint);
      else this.refuse(brokerId, endpoint);
    }
    for (const connection of Array.from(this.context.waiting)) connection.proceed();
  }

  /** Opens a port. If another program has taken it, this is tried again whenever the run has advanced. */
  private reopen(brokerId: number, endpoint: Endpoint): void {
    this.open(brokerId).then(
      () => (endpoint.error = null),
      ({ message }: Error) => {
        if (endpoint.error !== message) this.options.log(`Broker ${brokerId} is not reachable: ${message}.`);
        endpoint.error = message;
      },
    );
  }

  /** Closes a port. The broker itself ends the connections that it knows of, which are those that sent a request. */
  private refuse(brokerId: number, endpoint: Endpoint): void {
    endpoint.port.close();
    for (const connection of this.connectionsTo(brokerId)) if (!connection.hasSent) connection.reset();
  }

  private hasDelivered(client: string, { id, brokerId }: Connection): boolean {
    const { world } = this.run;
    const [from, to] = [runnerOf(world, client), this.brokerOf(brokerId)];
    if (from === undefined || to?.state.process.status !== 'running' || isCut(from, to)) return false;
    const socket = mapGet(from.state.sockets, String(mapGet(from.state.connections, String(id))));
    if (socket?.status !== 'open' || (socket.buffers?.outgoing.length ?? 0) > 0) return false;
    return socket.lastArrivalUs < world.nowUs;
  }

  private brokerOf(brokerId: number): Runner | undefined {
    return runnerOf(this.run.world, brokerHost(brokerId));
  }

  private close(): void {
    for (const { port } of this.endpoints.values()) port.close();
    for (const connection of this.connections.values()) connection.end();
    for (const socket of this.sockets) socket.destroy();
  }
}

/** Returns whether a broker's port must be open. A machine without power refuses nothing, so its port is open and silent. */
function acceptsConnections(broker: Runner | undefined): boolean {
  return broker !== undefined && (broker.state.power === 'off' || broker.state.process.listening.includes(BROKER_PORT));
}
