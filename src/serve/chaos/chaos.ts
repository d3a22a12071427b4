import { violationsOf } from '../../engine/invariants/checker.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { ServedRun } from '../run/served-run.ts';
import { topicNamed } from './broker-use.ts';
import type { ChaosResult } from './chaos-result.ts';
import { ClientFaults, type ClientFaultOptions } from './client-faults.ts';
import { ClientOutcomes } from './client-outcomes.ts';
import { findDeliveryAnomalies } from './delivery-anomalies.ts';
import { collectFindings } from './findings.ts';
import { snapshotGroup } from './group-snapshot.ts';
import { describeObstacle, fragileTopics } from './obstacles.ts';
import { findRepeatedRecords } from './repeated-records.ts';
import { SentBatches } from './sent-batches.ts';
import { groupSuspectRecords } from './sent-records.ts';
import { ServerFaults } from './server-faults.ts';
import { describeStall, StalledConsumers } from './stalled-consumers.ts';

export interface ChaosOptions extends ClientFaultOptions {
  readonly log: (line: string) => void;
}

const OBSTACLE_CHECK_US = 500_000;
const NO_TRAFFIC_NOTICE_US = 10_000_000;

/** Applies faults that a correct application tolerates, and observes what becomes of its records. */
export class Chaos {
  private readonly run: ServedRun;
  private readonly options: ChaosOptions;
  private readonly servers: ServerFaults;
  private readonly clients: ClientFaults;
  private readonly outcomes: ClientOutcomes;
  private readonly sent: SentBatches;
  private readonly consumers: StalledConsumers;
  private readonly startUs: InstantUs;
  private readonly logged = new Set<string>();
  private nextCheckUs = 0;
  /** The latest obstacle. It stays when a test deletes its topics at the end. */
  private obstacle: string | null = null;
  private readonly exemptBrokers = new Set<number>();
  private isApplyingFaults = true;

  constructor({ run, gateway }: { readonly run: ServedRun; readonly gateway: Gateway }, options: ChaosOptions) {
    this.run = run;
    this.options = options;
    this.startUs = run.world.nowUs;
    this.servers = new ServerFaults(run, gateway, options.seed);
    this.clients = new ClientFaults({ run, gateway, servers: this.servers }, options);
    this.outcomes = new ClientOutcomes(run, ({ acks }) => acks === 1 && !this.sent.isTruncated);
    this.sent = new SentBatches(run);
    this.consumers = new StalledConsumers({
      partitionsOf: (groupId, memberId) =>
        snapshotGroup(run.world, groupId)?.members.find((member) => member.memberId === memberId)?.partitions ?? [],
      topicNamed: (topic) => topicNamed(run.world, topic),
    });
    gateway.observers.push(this.outcomes, this.sent, {
      sending: (request, machine) => {
        if (!this.isApplyingFaults) return;
        // A server's failure would cut a partition move short. Only the first cannot wait, because a pass needs it.
        if (this.clients.isTakingPartitions() && this.servers.applied.length > 0) this.servers.noteUse(request);
        else this.servers.sending(request);
        if (!this.servers.isFailing(request.brokerId)) this.clients.sending(request, machine);
      },
      completed: (request, response) => {
        if (response !== null) this.consumers.responded(request.frame, response, run.world.nowUs);
        if (!this.isApplyingFaults) return;
        this.servers.completed(request, response);
        this.clients.completed(request, response);
      },
    });
    run.subscribe({ advanced: (nowUs) => nowUs >= this.nextCheckUs && this.logNotices() });
    this.logNotices();
  }

  commandRestarted(): void {
    this.isApplyingFaults = true;
    this.sent.restartCount += 1;
    this.clients.commandRestarted();
  }

  /** Starts no further fault until the command is restarted. */
  stopFaults(): void {
    this.isApplyingFaults = false;
    this.clients.cancelMoves();
  }

  /** Ends the current fault and returns the result. The command's status is null if a signal interrupted it. */
  finish(status: number | null): ChaosResult {
    const { run, servers, sent } = this;
    this.stopFaults();
    this.logNotices();
    const endUs = run.world.nowUs;
    servers.finish();
    const isObservedToEnd = status !== null && !sent.isTruncated && run.stopReason === null;
    const faults = [...servers.applied, ...this.clients.applied].sort((a, b) => a.fromUs - b.fromUs);
    const clients = [...this.outcomes.clients.values()];
    const untested = [...servers.targets.values()].filter(({ faultCount }) => faultCount === 0);
    const { batches } = sent;
    const { assignmentTimesUs, earlyDisconnects } = this.outcomes;
    const groups = groupSuspectRecords(batches);
    const anomalies = [
      ...findDeliveryAnomalies({ batches, groups, finalRestartCount: isObservedToEnd ? sent.restartCount : null }),
      ...findRepeatedRecords({ batches, groups, assignmentTimesUs }),
    ];
    return {
      seed: this.options.seed,
      restarts: this.options.restarts,
      status,
      endUs,
      stopReason: run.stopReason,
      faults,
      clients,
      earlyDisconnects,
      stalls: [...this.consumers.stalls.values()],
      batches,
      checkedRecordLimit: sent.isTruncated ? sent.recordCount : null,
      unreadableBatchCount: sent.unreadableCount,
      findings: collectFindings(clients, anomalies, faults),
      violations: violationsOf(run.checker),
      survivors: [...servers.failovers.survivors.values()],
      untested,
      untestable: untested.filter(({ brokerIds }) => [...brokerIds].every((id) => this.exemptBrokers.has(id))),
      obstacle: this.obstacle,
    };
  }

  private logNotices(): void {
    const { world } = this.run;
    this.nextCheckUs = world.nowUs + OBSTACLE_CHECK_US;
    this.obstacle = describeObstacle(world) ?? this.obstacle;
    for (const id of fragileTopics(world).flatMap(({ brokerIds }) => brokerIds)) this.exemptBrokers.add(id);
    const isIdle = this.servers.targets.size === 0 && world.nowUs - this.startUs > NO_TRAFFIC_NOTICE_US;
    for (const notice of [
      this.obstacle,
      isIdle ? 'No client has written or read a record yet. The faults start when one does.' : null,
      // A stalled consumer may keep the command from ending, so this cannot wait for the report.
      ...[...this.consumers.stalls.values()].map(describeStall),
    ]) {
      if (notice === null || this.logged.has(notice)) continue;
      this.logged.add(notice);
      this.options.log(`Chaos: ${notice}`);
    }
  }
}
