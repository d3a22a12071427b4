import type { Release } from '../../engine/kernel/release.ts';
import { decideVerdict } from '../../scenario/verdict.ts';
import { NOTES } from './config-notes.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import { clusterProblems } from './start-cluster-rules.ts';
import { configProblem } from './start-config-rules.ts';
import { ensembleProblems } from './start-ensemble-rules.ts';
import { listenerProblem } from './start-listener-rules.ts';
import {
  groupedProblems,
  noteOfProblem,
  startNote,
  type ConnectionEffect,
  type StartProblem,
} from './start-problems.ts';
import { formatAssumptions, quorumProblems, releaseAssumptions } from './start-quorum-rules.ts';
import { routeProblems } from './start-route-rules.ts';
import { securityProblems } from './start-security-rules.ts';
import { startOrderProblems } from './start-order-rules.ts';
import { sharedConfigsOf, startingServersOf, usesKRaft, type StartingServer } from './starting-servers.ts';
import { UNSET } from './variables.ts';

/** These configs decide which servers there are, so they cannot be left to a variable without a value. */
const SHAPE_CONFIGS = ['process.roles', 'controller.quorum.voters', 'zookeeper.connect'];

export interface ServerStart {
  /** The failures or, if there are none, what could not be checked. */
  readonly problems: readonly { readonly note: ImportNote; readonly connections: ConnectionEffect }[];
  /** What was assumed about images whose tag does not decide how they form a quorum. */
  readonly releaseAssumptions: readonly ImportNote[];
  readonly otherNotes: readonly ImportNote[];
}

/**
 * Checks that the servers start and form one cluster, whatever files describe them. `release` has the valid values of
 * their configs, and `brokerCount` includes the brokers that have no file. Only a Compose file's networks are left to
 * `importContainers`.
 */
export function checkStart(declared: DeclaredCluster, release: Release, brokerCount: number): ServerStart {
  const servers = startingServersOf(declared);
  const shared = sharedConfigsOf(declared);
  const sharedProblem = configProblem(shared, release);
  const inConfigs =
    sharedProblem === null ? servers.flatMap((one) => configProblem(one, release) ?? []) : [sharedProblem];
  // Each rule relies on the earlier ones, and would otherwise report their failure again in other words.
  const inCluster = untilFailure([
    () => quorumProblems(servers, declared),
    () => ensembleProblems(servers, declared),
    () => clusterProblems(servers),
    () => routeProblems(servers, declared),
    () => securityProblems(servers, declared, brokerCount),
    () => startOrderProblems(servers),
  ]);
  const withListeners = declared.nodes.some(({ origin }) => origin !== undefined) ? servers : [shared];
  const problems = groupedProblems(
    untilFailure([
      () => inConfigs,
      () => [...withListeners.flatMap((one) => listenerProblem(one) ?? []), ...inCluster],
    ]),
  );
  const verdict = decideVerdict({
    checked: servers,
    failed: problems.filter(({ kind }) => kind !== 'unknown'),
    unchecked: problems.filter(({ kind }) => kind === 'unknown'),
  });
  const unset = unsetShapeConfigs(declared).map(NOTES.unset);
  if (verdict.outcome === 'passed')
    return {
      problems: [],
      releaseAssumptions: releaseAssumptions(servers),
      otherNotes: [...unset, ...formatAssumptions(servers), ...fileAssumptions(servers, declared)],
    };
  const deciding = verdict.outcome === 'failed' ? verdict.failed : verdict.unchecked;
  return {
    problems: deciding.map((problem) => ({ note: noteOfProblem(problem), connections: problem.connections })),
    releaseAssumptions: [],
    otherNotes: unset,
  };
}

/** Returns what is assumed about the servers that only properties or env files describe. */
function fileAssumptions(servers: readonly StartingServer[], { nodes }: DeclaredCluster): readonly ImportNote[] {
  const hasFiles = nodes.some(({ origin, isListed }) => origin !== undefined && !isListed);
  const inFiles = hasFiles ? servers.filter(({ container }) => container === null) : [];
  return [
    ...(inFiles.length > 1 ? [startNote('assumed', (words) => words.machinesAssumed)] : []),
    ...(inFiles.some(({ isComplete }) => !isComplete) ? [startNote('assumed', (words) => words.restAssumed)] : []),
    ...(inFiles.some(usesKRaft) ? [startNote('assumed', (words) => words.formatAssumed)] : []),
  ];
}

/** Applies rules until one of them finds a failure, and returns the problems of all that were applied. */
function untilFailure(rules: readonly (() => readonly StartProblem[])[]): readonly StartProblem[] {
  const problems: StartProblem[] = [];
  for (const rule of rules) if (problems.every(({ kind }) => kind === 'unknown')) problems.push(...rule());
  return problems;
}

function unsetShapeConfigs({ nodes }: DeclaredCluster): readonly string[] {
  return SHAPE_CONFIGS.filter((name) =>
    nodes.some(({ configs }) => (name === 'process.roles' ? configs[name]?.includes(UNSET) : configs[name] === UNSET)),
  );
}
