import type { Release } from '../../../engine/kernel/release.ts';
import { decodeClientRequest } from '../../../engine/protocol/client-request.ts';
import { encodeFrame } from '../../../engine/protocol/frames.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { World } from '../../../engine/world/world-state.ts';
import { checkpointWorld, issueCommand, restoreWorld, runUntil } from '../../../engine/world/world.ts';
import { newWorld } from '../../../engine/world/new-world.ts';
import { codecs } from '../../../runtime/compression/loaded-codecs.ts';
import { forRealClient } from '../../../serve/gateway/advertise.ts';
import { brokerConfigs, mayBlock, RELEASE_FEATURES, WARM_UP } from './cluster-setup.ts';
import { Normalizer } from './normalizer.ts';
import { PREFIX, type Exchange, type Request, type Struct } from './transcript.ts';

const client = 'app';
const STEP_US = 150_000;
const MAX_STEPS = 40;
const booted = new Map<Release, World>();

/** A new Highwater broker in virtual time. It gets the same bytes as Kafka, and decodes them as the gateway does. */
export class SimulatedBroker {
  private static connectionCount = 0;
  private readonly release: Release;
  private readonly world: World;
  private readonly normalizer = new Normalizer(PREFIX);
  private readonly waiting = new Map<number, Request>();

  private constructor(release: Release, world: World) {
    this.release = release;
    this.world = world;
  }

  static start(release: Release): SimulatedBroker {
    const world = booted.get(release) ?? SimulatedBroker.boot(release);
    booted.set(release, world);
    return new SimulatedBroker(release, restoreWorld(world, checkpointWorld(world)));
  }

  private static boot(release: Release): World {
    const cluster = {
      mode: release === '4.4' ? 'kraft' : 'zookeeper',
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }],
      brokerConfigs: brokerConfigs(release),
      timing: 'kafka',
      epochMs: Date.UTC(2026, 0),
      topics: [],
      producers: [],
      consumers: [],
    } as const;
    const title = { en: 'Differential test', ko: '차등 테스트' };
    const world = newWorld(
      { format: 1, name: 'differential', title, seed: 1, cluster, commands: [], claims: [], untilMs: 0 },
      1,
      { codecs },
    );
    const broker = new SimulatedBroker(release, world);
    broker.issue({ type: 'addExternalClient', name: client, clientId: client });
    broker.run(15_000_000);
    for (const request of [...WARM_UP, ...WARM_UP, ...WARM_UP]) broker.send(request);
    return world;
  }

  send(request: Request): Exchange {
    const frame = this.normalizer.encode(request);
    if (!decodeClientRequest(frame, RELEASE_FEATURES[this.release]).ok)
      return { request, responses: { [request.id]: 'disconnected' } };
    const connection = ++SimulatedBroker.connectionCount;
    this.waiting.set(connection, request);
    this.issue({ type: 'externalConnect', client, connection, brokerId: 1 });
    this.issue({ type: 'externalSend', client, connection, frame });
    const responses = this.run(STEP_US);
    for (let i = 0; i < MAX_STEPS && this.waiting.has(connection) && !mayBlock(request); i++)
      Object.assign(responses, this.run(STEP_US));
    return { request, responses };
  }

  private issue(command: Command): void {
    const outcome = issueCommand(this.world, command);
    if (!outcome.ok) throw new Error(outcome.reason);
  }

  private run(durationUs: number): Exchange['responses'] {
    const responses: Record<number, Struct | 'disconnected'> = {};
    runUntil(this.world, this.world.nowUs + durationUs, {
      trace: () => undefined,
      external: ({ connection, message }) => {
        const request = this.waiting.get(connection);
        if (request === undefined) return;
        this.waiting.delete(connection);
        responses[request.id] =
          message?.kind === 'response'
            ? this.normalizer.decode(
                request,
                encodeFrame(forRealClient(message, RELEASE_FEATURES[this.release], () => undefined)),
              )
            : 'disconnected';
      },
    });
    return responses;
  }
}
