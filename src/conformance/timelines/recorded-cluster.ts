import { mapGet, mapKeys } from '../../engine/kernel/persistent-map.ts';
import { EMPTY_BYTES, utf8Decode } from '../../engine/kernel/bytes.ts';
import { emptyTree, listPaths, readFile, type FileImage, type FileTree } from '../../engine/kernel/files.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import { partitionLeaderEpoch, readRecords } from '../../engine/protocol/record-batch.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { issueCommand, newWorld, runUntil } from '../../engine/world/world.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import {
  REPLICATION_OFFSET_CHECKPOINT,
  LOG_START_OFFSET_CHECKPOINT,
  RECOVERY_POINT_CHECKPOINT,
} from '../../engine/log/file-names.ts';
import { firstDifference } from '../checker.ts';
import type { CheckpointVersion, Files } from './compare-files.ts';
import type { ZnodeChange, ZnodeData } from './timeline.ts';
import { idleScenario } from '../idle-scenario.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { clusterImage, committedTree } from '../../engine/world/cluster-image.ts';

/**
 * The layout of a recorded cluster: brokers with racks and a ZooKeeper ensemble, with Kafka's default timeouts and
 * continuously watched znodes.
 */
export interface ClusterShape {
  readonly brokerIds: readonly number[];
  readonly zookeeperServers: number;
  /** The broker that should become controller, or null for whichever wins the election. */
  readonly controller: number | null;
  /** Topics whose znodes are watched. */
  readonly topics: readonly string[];
}

const CHECKPOINTS = [REPLICATION_OFFSET_CHECKPOINT, RECOVERY_POINT_CHECKPOINT, LOG_START_OFFSET_CHECKPOINT];
const SETTLE_MS = 5000;
const START_LIMIT_MS = 60_000;

export class RecordedCluster {
  readonly world: World;
  readonly changes: ZnodeChange[] = [];
  private readonly records: TraceRecord[] = [];
  private readonly shape: ClusterShape;
  private readonly seen = new Map<string, string>();
  private sinceUs = 0;
  /** Every version of the brokers' checkpoint files since the start. */
  readonly checkpoints: CheckpointVersion[] = [];
  private readonly images = new Map<string, FileImage>();

  constructor(shape: ClusterShape) {
    this.shape = shape;
    this.world = newWorld(scenarioOf(shape), 1, { codecs });
    this.startWith(shape.controller);
    this.sinceUs = this.world.nowUs;
    this.changes.length = 0;
    this.seen.clear();
    this.checkpoints.length = 0;
    this.images.clear();
    this.look();
  }

  /** Milliseconds since the cluster finished starting. */
  get nowMs(): number {
    return (this.world.nowUs - this.sinceUs) / 1000;
  }

  /** Starts the desired controller alone, then starts the other brokers once it is elected. */
  private startWith(controller: number | null): void {
    const others = this.shape.brokerIds.filter((id) => controller !== null && id !== controller);
    this.run(1);
    for (const id of others) this.command({ type: 'killProcess', machine: brokerHost(id) });
    if (others.length > 0) this.runUntil(START_LIMIT_MS, () => this.znode('/controller') !== null);
    for (const id of others) this.command({ type: 'start', machine: brokerHost(id) });
    this.runUntil(START_LIMIT_MS, () => this.brokers().length === this.shape.brokerIds.length);
    this.run(SETTLE_MS);
  }

  run(ms: number): void {
    runUntil(this.world, this.world.nowUs + Math.max(1, Math.round(ms * 1000)), {
      trace: (record) => {
        this.records.push(record);
        if (record.event.type === 'ZooKeeperTransactionApplied') this.look();
      },
    });
    this.look();
    this.noteCheckpoints();
  }

  /** Runs until the condition holds or the time is up, and returns whether it holds. */
  runUntil(limitMs: number, holds: () => boolean): boolean {
    const untilUs = this.world.nowUs + limitMs * 1000;
    while (this.world.nowUs < untilUs) {
      if (holds()) return true;
      this.run(1);
    }
    return holds();
  }

  /** Issues a command now. Returns its id, or the reason it was rejected. */
  command(
    command: Command,
  ): { readonly ok: true; readonly id: number } | { readonly ok: false; readonly reason: string } {
    const outcome = issueCommand(this.world, command);
    return outcome.ok ? { ok: true, id: outcome.issued.id } : outcome;
  }

  isRunning(machine: string): boolean {
    return runnerOf(this.world, machine)?.state.process.status === 'running';
  }

  /** Returns the trace events of one type since the cluster finished starting. */
  traced<Type extends TraceRecord['event']['type']>(
    type: Type,
  ): readonly Extract<TraceRecord['event'], { type: Type }>[] {
    return this.records.flatMap(({ event }) =>
      event.type === type ? [event as Extract<TraceRecord['event'], { type: Type }>] : [],
    );
  }

  /** Returns `offset:epoch:value` for every committed record in the partition leader's log. */
  committedRecords(topic: string, partition: number): readonly string[] {
    const state = this.znode(`/brokers/topics/${topic}/partitions/${partition}/state`) as { leader?: number } | null;
    return this.recordsOf(state?.leader ?? -1, `${topic}-${partition}`);
  }

  /** Checks for each partition that all in-sync replicas have the same committed records. */
  comparedReplicas(): readonly { readonly partition: string; readonly problem: string | null }[] {
    return clusterImage(this.world).partitions.flatMap(({ key, topic, isr }) => {
      if (!this.shape.topics.includes(topic)) return [];
      const [first, ...others] = isr.map((broker) => [`broker ${broker}`, this.recordsOf(broker, key)] as const);
      return [
        {
          partition: key,
          problem:
            first === undefined ? null : firstDifference(others.map(([name, records]) => [name, first[1], records])),
        },
      ];
    });
  }

  private recordsOf(broker: number, partition: string): readonly string[] {
    const process = runnerOf(this.world, brokerHost(broker))?.state.process.state;
    const log =
      process?.kind === 'kafka' && process.state.broker !== null
        ? mapGet(process.state.broker.partitions, partition)?.log
        : undefined;
    if (log === undefined) return [];
    const found: string[] = [];
    for (const batch of batchesBetween(log, log.logStartOffset, log.highWatermark)) {
      const read = readRecords(batch, codecs);
      if (!read.ok) continue;
      for (const record of read.records)
        found.push(`${record.offset}:${partitionLeaderEpoch(batch)}:${utf8Decode(record.value ?? new Uint8Array(0))}`);
    }
    return found;
  }

  /** Returns the files in a partition's directory. */
  filesOf(broker: number, partition: string): Files {
    const files = this.diskOf(broker);
    const prefix = `${partition}/`;
    return Object.fromEntries(
      listPaths(files, prefix).map((path) => [path.slice(prefix.length), contentOf(files, path)]),
    );
  }

  private diskOf(broker: number): FileTree {
    return runnerOf(this.world, brokerHost(broker))?.state.disk.cache ?? emptyTree();
  }

  /** Records the contents of each checkpoint file that was rewritten. */
  private noteCheckpoints(): void {
    for (const broker of this.shape.brokerIds) {
      const files = this.diskOf(broker);
      for (const file of CHECKPOINTS) {
        const image = mapGet(files, file);
        const key = `${broker}/${file}`;
        if (image === undefined || this.images.get(key) === image) continue;
        this.images.set(key, image);
        this.checkpoints.push({ ms: this.nowMs, broker, file, text: contentOf(files, file) });
      }
    }
  }

  private brokers(): readonly number[] {
    return (this.znode('/brokers/ids') as readonly number[] | null) ?? [];
  }

  private look(): void {
    for (const path of this.paths()) {
      const data = this.znode(path);
      const text = JSON.stringify(data);
      const before = this.seen.get(path);
      if (before === text || (before === undefined && data === null)) continue;
      this.seen.set(path, text);
      this.changes.push({ ms: this.nowMs, path, data });
    }
  }

  private paths(): readonly string[] {
    const tree = committedTree(this.world);
    const topics = this.shape.topics.flatMap((topic) => {
      const root = `/brokers/topics/${topic}`;
      const partitions = tree === null ? undefined : mapGet(tree.nodes, `${root}/partitions`);
      return [
        root,
        ...(partitions === undefined ? [] : mapKeys(partitions.children).map((id) => `${root}/partitions/${id}/state`)),
      ];
    });
    return ['/brokers/ids', '/controller', '/controller_epoch', ...topics];
  }

  /**
   * Returns a znode's data without timestamps and topic ids, or null if the znode is missing or no server is available.
   */
  private znode(path: string): ZnodeData {
    const tree = committedTree(this.world);
    const node = tree === null ? undefined : mapGet(tree.nodes, path);
    if (node === undefined) return null;
    if (path === '/brokers/ids')
      return mapKeys(node.children)
        .map(Number)
        .sort((a, b) => a - b);
    const value: unknown = JSON.parse(node.data);
    if (typeof value !== 'object' || value === null) return Number(value);
    const { timestamp: _timestamp, topic_id: _topicId, ...rest } = value as Record<string, unknown>;
    return rest;
  }
}

/** Returns the text of a checkpoint or metadata file, and the size of any other file. */
function contentOf(files: FileTree, path: string): string {
  const isText = path.endsWith('checkpoint') || path.endsWith('partition.metadata');
  return isText ? utf8Decode(readFile(files, path) ?? EMPTY_BYTES) : `${mapGet(files, path)?.sizeBytes ?? 0} bytes`;
}

function scenarioOf({ brokerIds, zookeeperServers }: ClusterShape): Scenario {
  return idleScenario('timeline', {
    zookeeperServers,
    brokers: brokerIds.map((brokerId) => ({ brokerId, rack: `r${brokerId}` })),
    brokerConfigs: { 'replica.lag.time.max.ms': '10000', 'auto.leader.rebalance.enable': 'false' },
  });
}
