import { BadInput, firstDifference, type Report } from '../checker.ts';
import type { Command } from '../../engine/world/command.ts';
import { exceptionName } from '../../engine/client/admin/exceptions.ts';
import type { ErrorName } from '../../engine/protocol/errors.ts';
import { compareChanges, type Cause } from './compare-changes.ts';
import { compareDescriptions } from './compare-description.ts';
import { compareCheckpoint, compareFolderFiles, hasAgedOut, MAX_INTERVAL_MS, type Files } from './compare-files.ts';
import { RecordedCluster } from './recorded-cluster.ts';
import {
  firstData,
  numberField,
  parseProducer,
  recordedChanges,
  stringField,
  type RecordedProducer,
  type Timeline,
  type TimelineLine,
  type ZnodeData,
} from './timeline.ts';

/** The extra time allowed for a response, which covers a session that expires up to 9 s later. */
const RESPONSE_SLACK_MS = 12_000;
const ADMIN_LIMIT_MS = 70_000;

/**
 * Replays a timeline's actions on our cluster and compares the client responses and then the znode changes. As in the
 * recording, each action starts when the previous line has finished.
 */
export function playTimeline(timeline: Timeline, report: Report): void {
  const player = new TimelinePlayer(timeline, report);
  player.play();
}

class TimelinePlayer {
  private readonly timeline: Timeline;
  private readonly report: Report;
  private readonly cluster: RecordedCluster;
  private readonly producers = new Map<string, RecordedProducer>();
  private readonly running = new Set<string>();
  private readonly causes: Cause[] = [];
  private readonly notes = new Set<string>();
  /** The checkpoint lines with their replay times, which are compared at the end. */
  private readonly checkpoints: TimelineLine[] = [];

  constructor(timeline: Timeline, report: Report) {
    this.timeline = timeline;
    this.report = report;
    this.cluster = new RecordedCluster(shapeOf(timeline));
  }

  play(): void {
    let previousMs = 0;
    for (const line of this.timeline.lines) {
      if (line.event === 'znode' || line.event === 'znode-gone') continue;
      const startMs = this.cluster.nowMs;
      const gapMs = Math.max(0, line.ms - previousMs);
      this.playLine(line, gapMs);
      // Wait if the replay was faster than the recording, so that background activity keeps pace.
      const leftMs = startMs + gapMs - this.cluster.nowMs;
      if (leftMs > 0) this.cluster.run(leftMs);
      previousMs = line.ms;
    }
    const lastMs = this.timeline.lines.at(-1)?.ms ?? 0;
    this.cluster.run(Math.max(0, lastMs - previousMs) + 3000);
    compareChanges(
      {
        recorded: recordedChanges(this.timeline),
        played: this.cluster.changes,
        causes: this.causes,
        endMs: this.cluster.nowMs - 3000,
      },
      this.report,
    );
    for (const { partition, problem } of this.cluster.comparedReplicas())
      if (problem === null) this.report.pass();
      else this.report.fail(`${partition} at the end`, problem);
    if (this.checkpoints.length > 0) for (let ms = 0; ms < MAX_INTERVAL_MS; ms += 1000) this.cluster.run(1000);
    for (const line of this.checkpoints) this.check(line, compareCheckpoint(line, this.cluster.checkpoints));
    if (this.notes.size > 0)
      this.report.note(`informational lines that were not compared: ${[...this.notes].join(', ')}`);
  }

  private playLine(line: TimelineLine, gapMs: number): void {
    switch (line.event) {
      case 'scenario':
        return;
      case 'producer': {
        const producer = parseProducer(line);
        this.producers.set(producer.name, producer);
        return;
      }
      case 'createTopic':
        return this.createTopic(line);
      case 'created':
        return this.admin(
          line,
          { type: 'createTopic', topic: stringField(line, 'topic'), partitionCount: 1, replicationFactor: 1 },
          null,
        );
      case 'createPartitions':
        this.cluster.run(gapMs);
        return this.admin(
          line,
          { type: 'createPartitions', topic: stringField(line, 'topic'), totalCount: numberField(line, 'to') },
          null,
        );
      case 'signal':
        this.cluster.run(gapMs);
        return this.signal(line);
      case 'start':
        this.cluster.run(gapMs);
        return this.give(line, { type: 'start', machine: stringField(line, 'target') });
      case 'alterPartitionReassignments':
        this.cluster.run(gapMs);
        return this.reassign(line);
      case 'electLeaders':
        this.cluster.run(gapMs);
        return this.electLeaders(line);
      case 'acked':
        return this.produce(line, gapMs);
      case 'refused':
        return typeof line.fields['value'] === 'string'
          ? this.produce(line, gapMs)
          : this.replayFailedCall(line, gapMs);
      case 'read':
        this.cluster.run(gapMs);
        return this.read(line);
      case 'dir':
        this.cluster.run(gapMs);
        return this.compareFolder(line);
      case 'describe':
        this.cluster.run(gapMs);
        return this.describe(line);
      case 'checkpoint':
        if (!Array.isArray(line.fields['entries'])) throw new BadInput(`line ${line.line}: "entries" must be a list`);
        this.checkpoints.push({ ...line, ms: this.cluster.nowMs + gapMs });
        return;
      default:
        this.notes.add(line.event);
    }
  }

  private place(line: TimelineLine): string {
    return `line ${line.line} (${line.event})`;
  }

  private check(line: TimelineLine, problem: string | null): void {
    if (problem === null) this.report.pass();
    else this.report.fail(this.place(line), problem);
  }

  private caused(line: TimelineLine): void {
    this.causes.push({ recordedMs: line.ms, playedMs: this.cluster.nowMs, isStart: line.event === 'start' });
  }

  /** Issues a command and reports a failure if it is rejected. */
  private give(line: TimelineLine, command: Command): void {
    this.caused(line);
    const provided = this.cluster.command(command);
    if (!provided.ok) this.report.fail(this.place(line), provided.reason);
  }

  private signal(line: TimelineLine): void {
    const machine = stringField(line, 'target');
    const signal = stringField(line, 'signal');
    const type = SIGNALS[signal];
    if (type === undefined)
      throw new BadInput(
        `line ${line.line}: "signal" must be one of ${Object.keys(SIGNALS).join(', ')}, got ${signal}`,
      );
    this.give(line, { type, machine });
  }

  /** Creates a topic with the recorded assignment, because Kafka's placement is random. */
  private createTopic(line: TimelineLine): void {
    const topic = stringField(line, 'topic');
    const provided =
      line.fields['assignment'] ??
      (firstData(this.timeline, `/brokers/topics/${topic}`) as { partitions?: unknown } | null | undefined)?.partitions;
    const configs = (line.fields['config'] ?? {}) as Record<string, string>;
    const command: Command =
      provided === undefined
        ? {
            type: 'createTopic',
            topic,
            partitionCount: Number(line.fields['partitions'] ?? 1),
            replicationFactor: Number(line.fields['rf'] ?? 1),
            configs,
          }
        : { type: 'createTopic', topic, assignment: provided as Record<string, readonly number[]>, configs };
    this.caused(line);
    this.admin(line, command, null);
  }

  private reassign(line: TimelineLine): void {
    this.caused(line);
    const replicas = line.fields['replicas'];
    if (replicas !== null && !Array.isArray(replicas))
      throw new BadInput(`line ${line.line}: "replicas" must be a list or null`);
    const command: Command = {
      type: 'alterPartitionReassignments',
      topic: stringField(line, 'topic'),
      partition: numberField(line, 'partition'),
      replicas,
    };
    this.admin(
      line,
      command,
      typeof line.fields['error'] === 'string' ? { error: line.fields['error'], message: null } : null,
    );
  }

  private electLeaders(line: TimelineLine): void {
    this.caused(line);
    const electionType = stringField(line, 'type');
    if (electionType !== 'PREFERRED' && electionType !== 'UNCLEAN')
      throw new BadInput(`line ${line.line}: "type" must be PREFERRED or UNCLEAN`);
    const result = line.fields['result'] === undefined ? 'ok' : stringField(line, 'result');
    const command: Command = {
      type: 'electLeaders',
      electionType,
      topic: stringField(line, 'topic'),
      partition: numberField(line, 'partition'),
    };
    this.admin(line, command, result === 'ok' ? null : { error: result, message: null });
  }

  /** Issues an admin call and compares its success or error with the recording. */
  private admin(
    line: TimelineLine,
    command: Command,
    expected: { readonly error: string; readonly message: string | null } | null,
  ): void {
    const provided = this.cluster.command(command);
    if (!provided.ok) return this.check(line, provided.reason);
    const rejection = () => this.cluster.traced('CommandRefused').find((event) => event.commandId === provided.id);
    const done = () => this.cluster.traced('CommandDone').some((event) => event.commandId === provided.id);
    this.cluster.runUntil(ADMIN_LIMIT_MS, () => done() || rejection() !== undefined);
    const found = rejection();
    if (expected === null)
      return this.check(
        line,
        done()
          ? null
          : `expected it to be done, got ${found === undefined ? 'no answer' : `${found.error}: ${found.message}`}`,
      );
    this.check(
      line,
      found === undefined
        ? `expected ${expected.error}, got ${done() ? 'done' : 'no answer'}`
        : firstDifference([
            ['error', expected.error, found.error],
            ...(expected.message === null ? [] : [['message', expected.message, found.message] as const]),
          ]),
    );
  }

  /** Replays a failed admin call. One that timed out must get no response for as long as in the recording. */
  private replayFailedCall(line: TimelineLine, gapMs: number): void {
    const error = stringField(line, 'error');
    const command = this.commandOfFailedCall(line);
    if (command === null) {
      this.notes.add('refused');
      return;
    }
    this.caused(line);
    if (error !== 'TimeoutException') {
      this.cluster.run(gapMs);
      return this.admin(line, command, {
        error,
        message: typeof line.fields['message'] === 'string' ? line.fields['message'] : null,
      });
    }
    const provided = this.cluster.command(command);
    this.cluster.run(gapMs);
    const done = provided.ok && this.cluster.traced('CommandDone').some((event) => event.commandId === provided.id);
    this.check(line, provided.ok ? (done ? 'expected no answer in that time, got done' : null) : provided.reason);
  }

  private commandOfFailedCall(line: TimelineLine): Command | null {
    const { fields } = line;
    if (typeof fields['createPartitions'] === 'number') {
      const topic = typeof fields['topic'] === 'string' ? fields['topic'] : topicsOf(this.timeline)[0];
      return topic === undefined ? null : { type: 'createPartitions', topic, totalCount: fields['createPartitions'] };
    }
    if (typeof fields['deleteTopic'] === 'string') return { type: 'deleteTopic', topic: fields['deleteTopic'] };
    if (typeof fields['createTopic'] !== 'string') return null;
    const refusedConfig = /^Invalid value (.*) for configuration ([^:]+):/.exec(
      typeof fields['message'] === 'string' ? fields['message'] : '',
    );
    return {
      type: 'createTopic',
      topic: fields['createTopic'],
      partitionCount: Number(fields['partitions'] ?? 1),
      replicationFactor: Number(fields['rf'] ?? 1),
      // The line does not name the rejected config, but its message does.
      ...(refusedConfig === null ? {} : { configs: { [refusedConfig[2] ?? '']: refusedConfig[1] ?? '' } }),
    };
  }

  /** Sends one record from the line's producer and waits for the result. */
  private produce(line: TimelineLine, gapMs: number): void {
    const client = typeof line.fields['producer'] === 'string' ? line.fields['producer'] : 'p';
    const topic = stringField(line, 'topic');
    const partition = numberField(line, 'partition');
    const value = stringField(line, 'value');
    this.startProducer(line, client, topic);
    this.cluster.run(Math.max(0, gapMs - leadMs(line, this.producers.get(client))));
    const provided = this.cluster.command({ type: 'produce', client, topic, partition, key: null, value });
    if (!provided.ok) return this.check(line, provided.reason);
    const isIt = (event: {
      readonly client: string;
      readonly partition: number;
      readonly values: readonly string[];
    }): boolean => event.client === client && event.partition === partition && event.values.includes(value);
    const acked = () => this.cluster.traced('RecordsAcknowledged').findLast(isIt);
    const failed = () => this.cluster.traced('RecordsFailed').findLast(isIt);
    this.cluster.runUntil(gapMs + RESPONSE_SLACK_MS, () => acked() !== undefined || failed() !== undefined);
    this.check(
      line,
      line.event === 'acked' ? compareAck(line, acked(), failed()) : compareFailure(line, acked(), failed()),
    );
  }

  private startProducer(line: TimelineLine, client: string, topic: string): void {
    if (this.running.has(client)) return;
    const producer = this.producers.get(client);
    if (producer === undefined) throw new BadInput(`line ${line.line}: no producer ${client} was announced before`);
    const config = { configs: sendOnce(producer.configs), topic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
    const added = this.cluster.command({ type: 'addProducer', name: client, config });
    if (!added.ok) throw new BadInput(`line ${line.line}: ${added.reason}`);
    this.cluster.runUntil(5000, () => this.cluster.isRunning(client));
    this.running.add(client);
  }

  /** Compares a broker's partition directory with the recording. */
  private compareFolder(line: TimelineLine): void {
    const { files } = line.fields;
    if (typeof files !== 'object' || files === null) throw new BadInput(`line ${line.line}: "files" must be an object`);
    const partition = stringField(line, 'partition');
    if (hasAgedOut(this.timeline, partition)) {
      this.notes.add('dir (aged out)');
      return;
    }
    const isIdempotent = [...this.producers.values()].some(({ configs }) => configs['enable.idempotence'] === 'true');
    const found = this.cluster.filesOf(numberField(line, 'broker'), partition);
    this.check(line, compareFolderFiles(files as Files, found, isIdempotent ? 'idempotent' : 'plain'));
  }

  /** Compares the admin client's topic descriptions, one per field. */
  private describe(line: TimelineLine): void {
    for (const [topic, description] of Object.entries(line.fields)) {
      if (typeof description !== 'string') throw new BadInput(`line ${line.line}: "${topic}" must be a string`);
      const provided = this.cluster.command({ type: 'describeTopics', topics: [topic] });
      const answer = () =>
        this.cluster.traced('CommandDone').find((event) => provided.ok && event.commandId === provided.id);
      this.cluster.runUntil(ADMIN_LIMIT_MS, () => answer() !== undefined);
      this.check(line, compareDescriptions(description, answer()?.text ?? ''));
    }
  }

  /**
   * Compares the committed records. An empty read means that the recorder had not connected in time, and the start of
   * the recorded log may have expired.
   */
  private read(line: TimelineLine): void {
    const records = line.fields['records'];
    if (!Array.isArray(records)) throw new BadInput(`line ${line.line}: "records" must be a list`);
    if (records.length === 0) return;
    const first = Number(String(records[0]).split(':')[0]);
    const found = this.cluster
      .committedRecords(stringField(line, 'topic'), numberField(line, 'partition'))
      .filter((record) => Number(record.split(':')[0]) >= first);
    this.check(line, firstDifference([['records', records, found]]));
  }
}

/**
 * Prevents duplicates from a recorded idempotent producer. `Simplified:` it is replayed as a producer that sends each
 * record only once.
 */
function sendOnce(configs: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const deliveryMs = configs['delivery.timeout.ms'];
  return configs['enable.idempotence'] === 'true' && deliveryMs !== undefined
    ? { ...configs, 'request.timeout.ms': deliveryMs }
    : configs;
}

/**
 * Estimates how long before its result a record was sent, because only the result was recorded. acks=0 and acks=1
 * complete quickly, an expired record was sent one delivery timeout earlier, and acks=all may have waited.
 */
function leadMs(line: TimelineLine, producer: RecordedProducer | undefined): number {
  const deliveryMs = Number(producer?.configs['delivery.timeout.ms'] ?? 120_000);
  if (line.event === 'refused') return line.fields['error'] === 'TimeoutException' ? deliveryMs : 1000;
  return producer?.configs['acks'] === '1' || producer?.configs['acks'] === '0' ? 500 : deliveryMs / 2;
}

const SIGNALS: Readonly<Record<string, 'killProcess' | 'stopProcess' | 'pauseProcess' | 'resumeProcess'>> = {
  KILL: 'killProcess',
  TERM: 'stopProcess',
  STOP: 'pauseProcess',
  CONT: 'resumeProcess',
};

type Acked = { readonly baseOffset: number; readonly values: readonly string[] };
type Failed = { readonly error: string; readonly message: string };

function compareAck(line: TimelineLine, acked: Acked | undefined, failed: Failed | undefined): string | null {
  if (acked === undefined)
    return failed === undefined ? 'not acknowledged in time' : `refused: ${failed.error}: ${failed.message}`;
  const offset = acked.baseOffset < 0 ? -1 : acked.baseOffset + acked.values.indexOf(stringField(line, 'value'));
  return firstDifference([['offset', line.fields['offset'] ?? offset, offset]]);
}

/** Compares a failed send with the recording, ignoring messages that contain times. */
function compareFailure(line: TimelineLine, acked: Acked | undefined, failed: Failed | undefined): string | null {
  if (failed === undefined)
    return acked === undefined ? 'no answer in time' : `acknowledged at offset ${acked.baseOffset}`;
  const { error, message } = line.fields;
  const hasTime = typeof message !== 'string' || /\d{3,} ?ms/.test(message);
  return firstDifference([
    ['error', error, failed.error.endsWith('Exception') ? failed.error : exceptionName(failed.error as ErrorName)],
    ...(hasTime ? [] : [['message', message, failed.message] as const]),
  ]);
}

function topicsOf(timeline: Timeline): readonly string[] {
  const named = timeline.lines.flatMap(({ event, fields }) =>
    (event === 'createTopic' || event === 'created') && typeof fields['topic'] === 'string' ? [fields['topic']] : [],
  );
  const changed = recordedChanges(timeline).flatMap(({ path }) => {
    const [, brokers, topics, topic] = path.split('/');
    return brokers === 'brokers' && topics === 'topics' && topic !== undefined ? [topic] : [];
  });
  return [...new Set([...named, ...changed])];
}

/** Infers the brokers, ensemble and initial controller from a timeline. */
function shapeOf(timeline: Timeline): ConstructorParameters<typeof RecordedCluster>[0] {
  const ids = new Set([1, 2, 3]);
  let zookeeperServers = 3;
  const list = firstData(timeline, '/brokers/ids');
  if (Array.isArray(list)) for (const id of list as readonly number[]) ids.add(id);
  for (const { fields } of timeline.lines) {
    const target = typeof fields['target'] === 'string' ? fields['target'] : '';
    if (/^b\d+$/.test(target)) ids.add(Number(target.slice(1)));
    if (/^zk\d+$/.test(target) && Number(target.slice(2)) > 3) zookeeperServers = 5;
  }
  const controller: ZnodeData | undefined = firstData(timeline, '/controller');
  const wanted =
    typeof controller === 'object' && controller !== null && 'brokerid' in controller
      ? Number(controller.brokerid)
      : null;
  return {
    brokerIds: [...ids].sort((a, b) => a - b),
    zookeeperServers,
    controller: wanted,
    topics: topicsOf(timeline),
  };
}
