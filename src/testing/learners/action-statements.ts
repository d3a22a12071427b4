import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Oracle } from './oracle.ts';
import { numbersIn, type Statement } from './statements.ts';

const MACHINE = String.raw`((?:[Bb]roker|[Cc]ontroller) \d+|zk\d|\w+[eo]r-\d+)`;
const KEYS = String.raw`(\w+-\d+(?: and \w+-\d+)?|\d+ partitions)`;

function pattern(source: string): RegExp {
  return new RegExp(source, 'g');
}

function hostOf(oracle: Oracle, name: string): string {
  return oracle.runner(name.includes(' ') ? Number(name.split(' ')[1]) : name).environment.spec.host;
}

function wasIssued({ world }: Oracle, holds: (command: Command) => boolean): boolean {
  return world.commands.some(({ atUs, command }) => atUs < world.nowUs && holds(command));
}

function isLive(oracle: Oracle, name: string): boolean {
  return oracle.image.liveBrokers.includes(numbersIn(name)[0] ?? -1);
}

function isRunning(oracle: Oracle, name: string): boolean {
  return oracle.status(hostOf(oracle, name)) === 'running';
}

/** Returns whether a condition holds for the named partitions, or for as many as are counted. */
function holdsFor(oracle: Oracle, keys: string, holds: (key: string) => boolean): boolean {
  if (!keys.endsWith(' partitions')) return keys.split(' and ').every(holds);
  return oracle.userPartitions().filter(({ key }) => holds(key)).length >= Number.parseInt(keys);
}

function lacksReplica(oracle: Oracle, key: string): boolean {
  return (
    oracle.workingLeader(key) !== null && oracle.knownIsr(key).length < (oracle.partition(key)?.replicas.length ?? 0)
  );
}

/** The narrator's statements in the stories of actions. */
export const ACTION_STATEMENTS: readonly Statement[] = [
  [
    pattern(`${MACHINE}(?:, the (?:active )?controller,)? (lost power|was told to stop|was resumed|was restarted)`),
    ({ oracle }, name, what) => {
      const types = { 'lost power': 'powerOff', 'was told to stop': 'stopProcess', 'was resumed': 'resumeProcess' };
      const type = Object.entries(types).find(([words]) => words === what)?.[1] ?? 'start';
      const host = hostOf(oracle, name);
      return wasIssued(oracle, (command) => command.type === type && 'machine' in command && command.machine === host);
    },
  ],
  [
    /(\d+), the (?:active )?controller/g,
    ({ oracle }, id) =>
      oracle.trace.some(
        ({ event }) =>
          (event.type === 'ControllerElected' && event.brokerId === +id) ||
          (event.type === 'ControllerActivated' && event.nodeId === +id),
      ),
  ],
  [
    /(\d+) (?:is now|took over as) the (?:active )?controller/g,
    ({ oracle }, id) => oracle.image.controller === +id && oracle.status(+id) === 'running',
  ],
  [/The controller has elected broker (\d+)/g, ({ partition }, id) => partition.leader === +id],
  [/The cluster continues without (broker \d+)/g, ({ oracle }, name) => !isLive(oracle, name)],
  [
    /keep taking writes meanwhile/g,
    ({ oracle }) => oracle.userPartitions().every(({ key }) => oracle.acceptsWrites(key)),
  ],
  [/The session of brokers? (\d+)[^.]* has ended/g, ({ oracle }, id) => !isLive(oracle, id)],
  [pattern(`${MACHINE} has to reconnect to ZooKeeper`), ({ oracle }, name) => isRunning(oracle, name)],
  [/The quorum continues without/g, ({ oracle }) => oracle.hasQuorum()],
  [/(?:controllers|servers) have no majority/g, ({ oracle }) => !oracle.hasQuorum()],
  [/The cluster has no live broker/g, ({ oracle }) => oracle.image.liveBrokers.length === 0],
  [
    pattern(`${MACHINE} is running again`),
    ({ oracle }, name) => isRunning(oracle, name) && (!name.startsWith('Broker') || isLive(oracle, name)),
  ],
  [
    /(Broker \d+) has joined, without any replicas/g,
    ({ oracle }, name) =>
      isLive(oracle, name) &&
      !oracle.image.partitions.some(({ replicas }) => replicas.includes(numbersIn(name)[0] ?? -1)),
  ],
  [/(?:fences|ZooKeeper lists) (broker \d+) (?:only|as alive)/g, ({ oracle }, name) => isLive(oracle, name)],
  [
    /Every partition has a leader and all its replicas in sync/g,
    ({ oracle }) =>
      oracle
        .userPartitions()
        .every(
          ({ key, adding }) => oracle.workingLeader(key) !== null && (adding.length > 0 || !lacksReplica(oracle, key)),
        ),
  ],
  [
    pattern(`${KEYS} (?:is|are) under-replicated\\.`),
    ({ oracle }, keys) => holdsFor(oracle, keys, (key) => lacksReplica(oracle, key)),
  ],
  [
    pattern(`${KEYS} (?:is|are) below min`),
    ({ oracle }, keys) => holdsFor(oracle, keys, (key) => !oracle.acceptsWrites(key)),
  ],
  [
    pattern(`${KEYS} (?:has a new leader|have new leaders)`),
    ({ oracle }, keys) =>
      holdsFor(
        oracle,
        keys,
        (key) => oracle.workingLeader(key) !== null && (oracle.partition(key)?.leaderEpoch ?? 0) > 0,
      ),
  ],
  [
    pattern(`The link between ${MACHINE} and ${MACHINE} was cut`),
    ({ oracle }, a, b) => oracle.isCut(hostOf(oracle, a), hostOf(oracle, b)),
  ],
  [
    pattern(`${MACHINE} was isolated from the network`),
    ({ oracle }, name) =>
      serversOf(oracle.world).every(
        ({ host, brokerId }) =>
          brokerId === null || host === hostOf(oracle, name) || oracle.isCut(host, hostOf(oracle, name)),
      ),
  ],
  [
    /(\w+er-\d+) cannot (?:write to|fetch from the leader of) (\w+-\d+)/g,
    ({ oracle }, host, key) => oracle.isCut(host, oracle.workingLeader(key) ?? host),
  ],
  [
    /Commits now wait longer for broker (\d+)/g,
    ({ oracle }, id) =>
      oracle
        .userPartitions()
        .some(
          ({ key }) =>
            oracle.workingLeader(key) !== +id &&
            oracle.leaderIsr(key).includes(+id) &&
            !oracle.stalledFollowers(key).includes(+id),
        ),
  ],
  [/(\w+[eo]r-\d+) is ready to/g, ({ oracle }, host) => isRunning(oracle, host)],
  [/(\w+[eo]r-\d+) no longer (?:writes|reads)/g, ({ oracle }, host) => !isRunning(oracle, host)],
  [
    /(\w+er-\d+) was set to acks=(\w+)\. (?:It does not|The leader ack)/g,
    ({ oracle }, host, acks) =>
      producerInProcess(oracle.runner(host).state.process.state)?.settings.acks === (acks === 'all' ? -1 : +acks),
  ],
  [
    /Topic (\S+) (?:was created with|now has) (\d+) partition/g,
    ({ oracle }, topic, count) => oracle.image.partitions.filter((row) => row.topic === topic).length === +count,
  ],
  [
    /Topic (\S+) now has ([a-z.]+)=(\w+)/g,
    ({ oracle }, topic, name, value) => oracle.image.topics.find((row) => row.topic === topic)?.configs[name] === value,
  ],
  [
    /(\w+-\d+) is on ((?:broker \d+(?:, | and )?)+)/g,
    ({ oracle }, key, ids) => numbersIn(ids).join() === oracle.partition(key)?.replicas.join(),
  ],
  [
    /The log of (\S+) now starts at offset (\d+)/g,
    ({ oracle }, key, offset) =>
      (oracle.replica(key, oracle.workingLeader(key) ?? 1)?.log.logStartOffset ?? +offset) >= +offset,
  ],
];
