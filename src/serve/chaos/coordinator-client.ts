import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { encodeFrame, makeRequest } from '../../engine/protocol/frames.ts';
import type { ApiName, RequestBodies, ResponseBodies } from '../../engine/protocol/generated/apis.ts';
import type { RequestFrame, WireMessage } from '../../engine/protocol/wire.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { coordinatorFor, coordinatorsOf } from '../inspect/leaders.ts';
import type { ServedRun } from '../run/served-run.ts';

/** The range assignor prefers the members whose ids sort first, and this id precedes the usual default ones. */
export const CHAOS_CLIENT_ID = 'chaos-member';

/** Steps that wait for the run. The caller takes one whenever the run has advanced. */
export type Steps<Result = void> = Generator<void, Result>;

/** Both of Highwater's Kafka releases serve these versions. */
const VERSIONS = {
  JoinGroup: 5,
  SyncGroup: 3,
  Heartbeat: 3,
  LeaveGroup: 3,
  ConsumerGroupHeartbeat: 0,
} as const satisfies Partial<Record<ApiName, number>>;

interface CoordinatorConnection {
  readonly id: number;
  readonly brokerId: number;
  /** The responses that have not been read yet. A null marks the end of the connection. */
  readonly outputs: (WireMessage | null)[];
  readonly unsubscribe: () => void;
}

/** Sends chaos's own requests to a group's coordinator. They are commands like a real client's, so a recording has them. */
export class CoordinatorClient {
  readonly groupId: string;
  private readonly run: ServedRun;
  private readonly gateway: Gateway;
  private connection: CoordinatorConnection | null = null;
  private correlationId = 0;

  constructor({ run, gateway }: { readonly run: ServedRun; readonly gateway: Gateway }, groupId: string) {
    this.run = run;
    this.gateway = gateway;
    this.groupId = groupId;
  }

  /** Returns the response, or null if the coordinator has failed or `isCancelled` came to hold while it was awaited. */
  *request<Api extends keyof typeof VERSIONS>(
    api: Api,
    body: RequestBodies[Api],
    isCancelled = (): boolean => false,
  ): Steps<ResponseBodies[Api] | null> {
    const brokerId = this.coordinatorId();
    if (brokerId === undefined) return null;
    const client = this.gateway.clients.machineOf(CHAOS_CLIENT_ID);
    const { id: connection, outputs } = this.connectTo(client, brokerId);
    const correlationId = ++this.correlationId;
    const frame = makeRequest({ api, version: VERSIONS[api], correlationId, clientId: CHAOS_CLIENT_ID, body });
    this.run.issue({ type: 'externalSend', client, connection, frame: encodeFrame(frame as RequestFrame) });
    while (outputs.length === 0 && !isCancelled() && this.coordinatorId() === brokerId) yield;
    const response = outputs.shift();
    // The cast is safe because the connection carries one request at a time.
    if (response?.kind === 'response') return response.body as ResponseBodies[Api];
    this.close();
    return null;
  }

  close(): void {
    if (this.connection === null) return;
    const client = this.gateway.clients.machineOf(CHAOS_CLIENT_ID);
    this.run.issue({ type: 'externalClose', client, connection: this.connection.id });
    this.connection.unsubscribe();
    this.connection = null;
  }

  private coordinatorId(): number | undefined {
    return coordinatorFor(coordinatorsOf(this.run.world, GROUP_METADATA_TOPIC), this.groupId)?.brokerId;
  }

  private connectTo(client: string, brokerId: number): CoordinatorConnection {
    if (this.connection?.brokerId === brokerId) return this.connection;
    this.close();
    const id = this.gateway.newConnectionId();
    const outputs: CoordinatorConnection['outputs'] = [];
    const unsubscribe = this.run.subscribe({
      external: ({ connection, message }) => connection === id && outputs.push(message),
    });
    this.connection = { id, brokerId, outputs, unsubscribe };
    this.run.issue({ type: 'externalConnect', client, connection: id, brokerId });
    return this.connection;
  }
}
