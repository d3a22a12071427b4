import { shortList } from '../topic-settings.ts';
import {
  SERVICES,
  type ClientFailure,
  type DrillFailure,
  type DrillPlan,
  type DrillRow,
  type DrillWarning,
  type Service,
} from './drill-result.ts';
import type { DrillWords } from './drill-words-en.ts';
import { DRILL_WORDS } from './drill-words.ts';
import { verdictSentence } from './verdict-sentence.ts';
import {
  GROUP_METADATA_TOPIC,
  SHARE_STATE_TOPIC,
  TRANSACTION_STATE_TOPIC,
} from '../../engine/broker/metadata/internal-topics.ts';
import type { Language } from '../../engine/kernel/language.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import type { Finding } from '../../engine/world/scenario.ts';
import { RELEASE_VERSIONS } from '../../engine/kernel/release.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';

interface Cell {
  readonly text: string;
  /** The text without the names of topics and groups. */
  readonly short: string;
  readonly isBad: boolean;
}

/** The result of a drill in words, for the page and the command line. */
export interface DrillTable {
  readonly verdict: string;
  /** The settings of the cluster that the verdict depends on, beside those of its topics. */
  readonly cluster: string;
  readonly header: readonly string[];
  readonly headings: DrillWords['headings'];
  /** The baseline comes first. */
  readonly rows: readonly {
    readonly row: DrillRow;
    readonly name: string;
    readonly cells: readonly Cell[];
    readonly cause: string;
  }[];
  readonly warnings: readonly string[];
  /** What the verdict takes for granted, which includes everything that the import left out. */
  readonly assumptions: readonly string[];
  readonly notes: readonly string[];
}

export function drillTable(plan: DrillPlan, rows: readonly DrillRow[], language: Language): DrillTable {
  const words = DRILL_WORDS[language];
  const hasWeakAcks = plan.settings.some(({ acks }) => acks.some((one) => one !== 'all'));
  const outside = shortList(plan.serversOutsideZones, language);
  const found = (...kinds: readonly Finding['kind'][]): readonly string[] =>
    plan.findings.filter(({ kind }) => kinds.includes(kind)).map(({ text }) => text[language]);
  return {
    verdict: verdictSentence({ plan, rows }, language),
    cluster: words.cluster(plan.offsetsReplicationFactor, plan.isOffsetsFactorAssumed, plan.sessionTimeoutMs / 1000),
    header: words.header,
    headings: words.headings,
    rows: [plan.baseline, ...rows.toSorted((a, b) => a.index - b.index)].map((row) => ({
      row,
      name: failureName(row, plan.mode, language),
      cells: cellsOf(row, plan, language),
      cause: causeText(row, plan, language) + assumedTopicText(row, plan, language),
    })),
    warnings: [...found('warning'), ...plan.warnings.map((warning) => warningText(warning, language))],
    assumptions: [
      ...found('assumed', 'leftOut'),
      ...(outside === '' ? [] : [words.outsideZones(outside)]),
      words.clientsAssumed(RELEASE_VERSIONS[releaseOfMode(plan.mode)]),
    ],
    notes: [words.method, ...(hasWeakAcks ? [words.weakAcks] : [])],
  };
}

export function noVerdictText(language: Language): string {
  return DRILL_WORDS[language].noVerdict;
}

export function failureName(failure: DrillFailure, mode: DrillPlan['mode'], language: Language): string {
  const { failures } = DRILL_WORDS[language];
  if ('machine' in failure) return failures[failure.kind === 'broker' ? 'broker' : mode](failure.target);
  if (failure.kind === 'zone') return failures.zone(failure.target);
  return failure.kind === 'none' ? failures.none : failures.rollingRestart;
}

function cellsOf(row: DrillRow, plan: DrillPlan, language: Language): readonly Cell[] {
  const words = DRILL_WORDS[language];
  const plain = (text: string, isBad = false): Cell => ({ text, short: text, isBad });
  const survived = plain(row.survived ? words.yes : words.no, !row.survived);
  if (!row.isPlayed) return [survived, ...words.header.slice(2).map(() => plain(words.notPlayed))];
  return [
    survived,
    ...SERVICES.map((service) => serviceCell(row, service, plan, language)),
    plain(row.lostRecords ? words.lost : words.kept, row.lostRecords),
  ];
}

function warningText(warning: DrillWarning, language: Language): string {
  const { warnings } = DRILL_WORDS[language];
  if (warning.kind === 'timeout')
    return warnings.timeout(`${warning.config}=${warning.timeoutMs}`, warning.pauseMs / 1000);
  const { factor, minIsr, brokerCount } = warning;
  return factor > brokerCount ? warnings.noTransactionLog(factor) : warnings.weakTransactionLog(factor, minIsr);
}

function serviceCell(row: DrillRow, service: Service, plan: DrillPlan, language: Language): Cell {
  const words = DRILL_WORDS[language];
  const stopped = row[service].filter(({ resumed }) => !resumed);
  const paused = row[service].filter(({ resumed }) => resumed);
  const failed = row.clientFailures.filter((one) => one.service === service);
  const topicsOf = (some: typeof paused): readonly string[] => some.map(({ topic }) => topic);
  const groups =
    shortList(row.stoppedGroups, language) ||
    (plan.offsetsReplicationFactor === null ? words.allGroups : words.someGroups);
  const named = (names: readonly string[]): string => shortList([...new Set(names)], language);
  const isCommits = service === 'commits';
  const parts = [
    { status: words.stop, names: isCommits ? groups : named(topicsOf(stopped)), isShown: stopped.length > 0 },
    {
      status: words.fail,
      names: named(failed.flatMap(({ group, topics }) => (isCommits ? (group ?? []) : topics))),
      isShown: failed.length > 0 && stopped.length === 0,
    },
    {
      status: words.pause(longestPauseSeconds(paused)),
      names: isCommits ? '' : named(topicsOf(paused)),
      isShown: paused.length > 0,
    },
  ].filter(({ isShown }) => isShown);
  return {
    text:
      parts.map(({ status, names }) => (names === '' ? status : `${status}: ${names}`)).join('. ') || words.continues,
    short: parts[0]?.status ?? words.continues,
    isBad: stopped.length + failed.length > 0,
  };
}

function longestPauseSeconds(pauses: DrillRow['writes']): number {
  return Math.round(Math.max(0, ...pauses.map(({ durationMs }) => durationMs)) / 100) / 10;
}

function causeText(row: DrillRow, { mode }: DrillPlan, language: Language): string {
  const { cause } = row;
  const { causes, servers } = DRILL_WORDS[language];
  if ('client' in cause) return clientText(cause, row, language);
  if (cause.kind === 'broken') return cause.texts.map((text) => text[language]).join(' ');
  if (cause.kind === 'tooFewBrokers') return causes.tooFewBrokers(cause.topic, cause.factor, cause.brokerCount);
  if (cause.kind === 'quorumLost') return causes.quorumLost(servers[mode], cause.left, cause.voters);
  if (cause.kind === 'lost') return causes.lost(cause.key);
  if (cause.kind === 'unwritable') return causes.unwritable(cause.topic);
  if (!('groups' in cause)) return causes[cause.kind](servers[mode]);
  const partition = partitionText(cause.key, cause.groups, language);
  if (cause.kind === 'noReplica') return causes.noReplica(partition, cause.replicas);
  return cause.kind === 'belowMinIsr'
    ? causes.belowMinIsr(partition, cause.isrSize, cause.minIsr)
    : causes.noFailover(partition);
}

/** Returns the sentence that follows the cause of a row which fails only because an assumed topic has one replica. */
function assumedTopicText(row: DrillRow, { replicatedFactor }: DrillPlan, language: Language): string {
  const isToBlame = !row.survived && row.survivedIfReplicated === true && row.cause.kind !== 'notPlayed';
  return isToBlame && replicatedFactor !== null
    ? ` ${DRILL_WORDS[language].survivedIfReplicated(replicatedFactor)}`
    : '';
}

function clientText(failure: ClientFailure, { writes }: DrillRow, language: Language): string {
  const { clients } = DRILL_WORDS[language];
  const { client, group } = failure;
  if (failure.kind === 'stalled') return group === null ? clients.producerStalled(client) : clients.groupStalled(group);
  if (failure.kind === 'commitTimedOut') return clients.commitTimedOut(client);
  const error = `${failure.error}: ${failure.message.replace(/\.?$/, '.')}`;
  if (failure.kind !== 'sendsFailed') return clients[failure.kind](client, error);
  const { recordCount, deliveryTimeoutMs, topics } = failure;
  const seconds = longestPauseSeconds(writes.filter(({ topic, resumed }) => resumed && topics.includes(topic)));
  return seconds * 1000 > deliveryTimeoutMs
    ? clients.sendsExpired(client, recordCount, failure.error, { seconds, deliveryTimeoutMs })
    : clients.sendsFailed(client, recordCount, error);
}

/** Names a partition and, if it is internal, the clients that depend on it. */
function partitionText(key: string, groups: readonly string[], language: Language): string {
  const words = DRILL_WORDS[language];
  const topic = parsePartitionName(key).topic;
  if (topic === GROUP_METADATA_TOPIC) return words.offsetsOf(key, shortList(groups, language) || null);
  if (topic === TRANSACTION_STATE_TOPIC) return words.transactionsOf(key);
  return topic === SHARE_STATE_TOPIC ? words.shareStateOf(key) : key;
}
