import { required } from '../../engine/kernel/assert.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { World } from '../../engine/world/world-state.ts';
import { issueCommandNow, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { trailOfCommand, type RecordTrail } from './fate.ts';
import { RecordHistory } from './record-history.ts';
import { isProduce, type IssuedProduce } from './sent-records.ts';

/** Plays a scenario with a history of its records. */
export class RecordRun {
  readonly trace: TraceRecord[] = [];
  history: RecordHistory;
  private readonly player: Player;

  constructor(scenario: Scenario, startMs = 33_000) {
    this.player = newPlayer(scenario, {
      unchecked: true,
      onTrace: (record, world) => {
        this.trace.push(record);
        this.history.traced(record, world);
      },
      sink: { packets: (packets) => this.history.sent(this.world, packets) },
    });
    this.history = new RecordHistory(this.world);
    this.wait(startMs);
  }

  get world(): World {
    return this.player.world;
  }

  wait(ms: number): void {
    playUntil(this.player, this.world.nowUs / 1000 + ms);
  }

  /** Returns whether the command was accepted. */
  issue(command: Command): boolean {
    return issueCommandNow(this.player, command) === null;
  }

  /** Returns undefined if the producer is not running. */
  send(value: string, client = 'producer-1'): IssuedProduce | undefined {
    const isSent = this.issue({ type: 'produce', client, topic: 'orders', partition: 0, key: null, value });
    return isSent ? this.world.commands.findLast(isProduce) : undefined;
  }

  trailOf(issued: IssuedProduce | undefined, atUs = this.world.nowUs): RecordTrail {
    const trail = trailOfCommand(this.history, { ...this.world, nowUs: atUs }, required(issued, 'a sent record'));
    return required(trail, 'the record to be kept');
  }
}

/** Returns a scenario whose producers have these configs. There is a producer for each of `names`. */
export function withProducers(
  scenario: Scenario,
  configs: Readonly<Record<string, string>>,
  names: readonly string[] = ['producer-1'],
): Scenario {
  const { cluster } = scenario;
  const { config } = required(cluster.producers[0], 'a producer');
  const producers = names.map((name) => ({ name, config: { ...config, configs: { ...config.configs, ...configs } } }));
  return { ...scenario, cluster: { ...cluster, producers } };
}
