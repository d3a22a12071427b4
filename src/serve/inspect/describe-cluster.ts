import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { formatAddress } from '../../engine/kernel/address.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import { controllerHostOf } from '../../simulation/tolerated-faults.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { BrokerDescription, ClusterDescription } from '../run/api.ts';
import type { ServedRun } from '../run/served-run.ts';
import { describeGroups } from './describe-groups.ts';
import { coordinatorsOf, currentLeader, readableLog } from './leaders.ts';
import type { FetchStarts } from './fetch-starts.ts';

export function describeCluster(run: ServedRun, gateway: Gateway, starts: FetchStarts): ClusterDescription {
  const { world } = run;
  const image = clusterImage(world);
  const { names, ips } = gateway.clients;
  const hasController = statusOf(runnerOf(world, controllerHostOf(world, image) ?? '')) === 'running';
  return {
    mode: world.scenario.cluster.mode,
    controller: hasController ? image.controller : null,
    isComplete: hasController && !coordinatorsOf(world, GROUP_METADATA_TOPIC).includes(null),
    brokers: gateway.brokerIds.map((id) => ({
      id,
      address: formatAddress(gateway.addressOf(id)),
      status: statusOf(runnerOf(world, brokerHost(id))),
      isRegistered: image.known && image.liveBrokers.includes(id),
    })),
    topics: image.topics
      .filter(({ internal }) => !internal)
      .map(({ topic }) => ({
        name: topic,
        partitions: image.partitions
          .filter((partition) => partition.topic === topic)
          .map((partition) => {
            const { leader, leaderEpoch, replicas, isr } = partition;
            const log = currentLeader(world, partition)?.replica.log;
            return {
              partition: partition.partition,
              leader: leader === -1 ? null : leader,
              leaderEpoch,
              replicas: [...replicas],
              isr: [...isr],
              logStartOffset: log?.logStartOffset ?? null,
              highWatermark: readableLog(run, partition)?.highWatermark ?? null,
              logEndOffset: log?.logEndOffset ?? null,
            };
          }),
      })),
    clientIds: [...names].flatMap(([clientId, machine]) => (ips.has(machine) ? [clientId] : [])),
    groups: describeGroups(run, starts),
  };
}

function statusOf(runner: Runner | undefined): BrokerDescription['status'] {
  const status = runner?.state.process.status ?? 'off';
  return status === 'off' ? 'poweredOff' : status === 'exited' ? 'stopped' : status;
}
