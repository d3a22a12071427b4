import type { Command } from '../../engine/world/command.ts';
import type { ReassignmentPlan } from '../../kafka-tools/commands/reassignment-plan.ts';
import { runTool } from '../../kafka-tools/commands/run-tool.ts';
import type { ToolResponse, ToolRun, ToolContext } from '../../kafka-tools/commands/tool.ts';
import type { RecordedCluster } from '../timelines/recorded-cluster.ts';
import type { RecordedCommand } from './recorded-commands.ts';
import { fetchRecords, leaderOf } from '../timelines/reads.ts';

/** The minimum pause between commands typed by a person. */
const BETWEEN_COMMANDS_MS = 2000;
const RESPONSE_TIMEOUT_MS = 70_000;
const FILLER = 'filler';

/** Replays a recorded terminal session against our cluster, first recreating the state that the output implies. */
export class RecordedTerminal {
  private readonly cluster: RecordedCluster;
  private readonly site: ToolContext;
  private readonly commands: readonly RecordedCommand[];
  private plan: ReassignmentPlan = [];
  private readonly topics = new Set<string>();

  constructor(cluster: RecordedCluster, site: ToolContext, commands: readonly RecordedCommand[]) {
    this.cluster = cluster;
    this.site = site;
    this.commands = commands;
  }

  /** Returns the tools' output on our cluster, or null for an unsupported tool. */
  run(recorded: RecordedCommand): readonly string[] | null {
    this.cluster.run(BETWEEN_COMMANDS_MS);
    this.prepare(recorded);
    const lines: string[] = [];
    for (const typed of recorded.typed) {
      const run = runTool(
        typed.startsWith('kafka-reassign-partitions') ? this.withPlan(typed, recorded.note) : typed,
        this.site,
      );
      if (run === null) return null;
      lines.push(...this.play(run));
    }
    return lines.map((line) => line.replace(/TopicId: [\w-]+/, 'TopicId: <id>'));
  }

  private play(run: ToolRun): readonly string[] {
    let step = run.next();
    while (step.done !== true) step = run.next(this.give(this.placed(step.value)));
    return step.value;
  }

  /** Adds the reassignment plan from the note, because the recording lacks the plan file. */
  private withPlan(typed: string, note: string): string {
    const planned = [...note.matchAll(/([\w.-]+)-(\d+) to \[([\d,]+)\]/g)].map(
      ([, topic = '', partition, replicas = '']) => ({
        topic,
        partition: Number(partition),
        replicas: replicas.split(',').map(Number),
      }),
    );
    if (planned.length > 0) this.plan = planned;
    return `${typed} --reassignment-json-file '${JSON.stringify({ version: 1, partitions: this.plan })}'`;
  }

  private give(command: Command): ToolResponse {
    const outcome = this.cluster.outcomeOf(this.cluster.call(command), RESPONSE_TIMEOUT_MS);
    if (outcome.ok && command.type === 'createTopic') this.topics.add(command.topic);
    return outcome;
  }

  /** Uses the recorded replica assignment, because Kafka's placement is random. */
  private placed(command: Command): Command {
    if (command.type !== 'createTopic' || command.partitionCount === undefined) return command;
    const described = this.commands
      .flatMap(({ printed }) => printed)
      .flatMap((line) => {
        const [, topic, partition, replicas = ''] =
          /^\tTopic: (\S+)\tPartition: (\d+)\t.*\tReplicas: ([\d,]+)/.exec(line) ?? [];
        return topic === command.topic ? [[Number(partition), replicas.split(',').map(Number)] as const] : [];
      });
    const assignment: Record<string, readonly number[]> = {};
    for (const [partition, replicas] of described)
      if (partition < command.partitionCount) assignment[partition] ??= replicas;
    if (Object.keys(assignment).length !== command.partitionCount) return command;
    const { partitionCount: _, replicationFactor: __, ...rest } = command;
    return { ...rest, assignment };
  }

  /** Recreates the state that the output implies but that predates the recording or came from another terminal. */
  private prepare({ typed, printed }: RecordedCommand): void {
    const [line = ''] = typed;
    if (line.includes('--list')) for (const topic of printed) this.ensureTopic(topic);
    const topic = /(?: --entity-type topics --entity-name|^kafka-configs\S* .*--topic) (\S+)/.exec(line)?.[1];
    const isThere = !printed.some((text) => text.includes('UnknownTopicOrPartitionException'));
    if (topic !== undefined && isThere && !this.isCreatedHere(topic)) this.ensureTopic(topic);
    for (const text of printed) {
      const [, described, configs = ''] = /^Topic: (\S+)\t.*\tConfigs: (\S+)/.exec(text) ?? [];
      if (described !== undefined) this.ensureConfigs(described, configs.split(','));
      const own = /DYNAMIC_TOPIC_CONFIG:([^,}]+)/.exec(text)?.[1];
      if (topic !== undefined && own !== undefined) this.ensureConfigs(topic, [own]);
      const [, name = '', partition, end] = line.startsWith('kafka-get-offsets')
        ? (/^(\S+):(\d+):(\d+)$/.exec(text) ?? [])
        : [];
      if (end !== undefined) this.fill(name, Number(partition), Number(end));
    }
  }

  private isCreatedHere(topic: string): boolean {
    return this.commands.some(({ typed }) => typed.some((line) => line.includes(`--create --topic ${topic} `)));
  }

  private ensureTopic(topic: string): void {
    if (this.topics.has(topic)) return;
    this.give({ type: 'createTopic', topic, partitionCount: 1, replicationFactor: this.site.brokerIds.length });
  }

  /** Sets the `name=value` configs that the topic does not override yet. */
  private ensureConfigs(topic: string, configs: readonly string[]): void {
    const answer = this.give({ type: 'describeConfigs', topic });
    const missing = configs
      .map((config) => config.split('='))
      .filter(([name = '']) => answer.ok && !answer.text.includes(`\n  ${name}=`));
    if (missing.length > 0)
      this.give({
        type: 'alterConfig',
        topic,
        set: Object.fromEntries(missing.map(([name = '', value = '']) => [name, value])),
      });
  }

  private fill(topic: string, partition: number, end: number): void {
    if (!this.cluster.isRunning(FILLER)) {
      const config = { configs: {}, topic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
      this.cluster.command({ type: 'addProducer', name: FILLER, config });
      this.cluster.runUntil(5000, () => this.cluster.isRunning(FILLER));
    }
    const at = { topic, partition };
    for (let offset = fetchRecords(this.cluster, leaderOf(this.cluster, at), at).highWatermark; offset < end; offset++)
      this.cluster.command({ type: 'produce', client: FILLER, topic, partition, key: null, value: `record ${offset}` });
    this.cluster.run(BETWEEN_COMMANDS_MS);
  }
}
