import { shortList } from '../topic-settings.ts';
import { SERVICES, type DrillFailure, type DrillPlan, type DrillRow, type Service } from './drill-result.ts';
import { drillEn } from './drill-words-en.ts';
import { drillKo } from './drill-words-ko.ts';
import {
  GROUP_METADATA_TOPIC,
  SHARE_STATE_TOPIC,
  TRANSACTION_STATE_TOPIC,
} from '../../engine/broker/metadata/internal-topics.ts';
import { catalog, type Language } from '../../engine/kernel/language.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';

const WORDS = catalog({ en: drillEn, ko: drillKo });

interface Cell {
  readonly text: string;
  readonly isBad: boolean;
}

/** The result of a drill in words, for the page and the command line. */
export interface DrillTable {
  readonly verdict: string;
  /** The settings of the cluster that the verdict depends on, beside those of its topics. */
  readonly cluster: string;
  readonly header: readonly string[];
  readonly rows: readonly {
    readonly row: DrillRow;
    readonly name: string;
    readonly cells: readonly Cell[];
    readonly cause: string;
  }[];
  readonly notes: readonly string[];
}

export function drillTable(plan: DrillPlan, rows: readonly DrillRow[], language: Language): DrillTable {
  const words = WORDS[language];
  const hasWeakAcks = plan.settings.some(({ acks }) => acks.some((one) => one !== 'all'));
  const outside = shortList(plan.serversOutsideZones, language);
  return {
    verdict: words.verdict(rows.filter(({ survived }) => !survived).length, rows.length),
    cluster: words.cluster(plan.offsetsReplicationFactor, plan.isOffsetsFactorAssumed, plan.sessionTimeoutMs / 1000),
    header: words.header,
    rows: rows
      .toSorted((a, b) => a.index - b.index)
      .map((row) => ({
        row,
        name: failureName(row, plan, language),
        cells: [
          { text: row.survived ? words.yes : words.no, isBad: !row.survived },
          ...SERVICES.map((service) => serviceCell(row, service, plan, language)),
          { text: row.lostRecords ? words.lost : words.kept, isBad: row.lostRecords },
        ],
        cause: causeText(row, plan, language),
      })),
    notes: [
      words.method,
      ...(hasWeakAcks ? [words.weakAcks] : []),
      ...(outside === '' ? [] : [words.outsideZones(outside)]),
    ],
  };
}

export function failureName(failure: DrillFailure, { mode }: DrillPlan, language: Language): string {
  const { failures } = WORDS[language];
  if ('machine' in failure) return failures[failure.kind === 'broker' ? 'broker' : mode](failure.target);
  return failure.kind === 'zone' ? failures.zone(failure.target) : failures.rollingRestart;
}

function serviceCell(row: DrillRow, service: Service, plan: DrillPlan, language: Language): Cell {
  const words = WORDS[language];
  const stopped = row[service].filter(({ resumed }) => !resumed);
  const paused = row[service].filter(({ resumed }) => resumed);
  const pause = words.pause(Math.round(Math.max(0, ...paused.map(({ durationMs }) => durationMs)) / 100) / 10);
  const topics = (some: typeof paused): string =>
    shortList(
      some.map(({ topic }) => topic),
      language,
    );
  const groups =
    shortList(row.stoppedGroups, language) ||
    (plan.offsetsReplicationFactor === null ? words.allGroups : words.someGroups);
  const [stopText, pauseText] =
    service === 'commits'
      ? [`${words.stop}: ${groups}`, pause]
      : [`${words.stop}: ${topics(stopped)}`, `${pause}: ${topics(paused)}`];
  const parts = [...(stopped.length > 0 ? [stopText] : []), ...(paused.length > 0 ? [pauseText] : [])];
  return { text: parts.join('. ') || words.continues, isBad: stopped.length > 0 };
}

function causeText({ cause }: DrillRow, { mode }: DrillPlan, language: Language): string {
  const { causes, servers } = WORDS[language];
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

/** Names a partition and, if it is internal, the clients that depend on it. */
function partitionText(key: string, groups: readonly string[], language: Language): string {
  const words = WORDS[language];
  const topic = parsePartitionName(key).topic;
  if (topic === GROUP_METADATA_TOPIC) return words.offsetsOf(key, shortList(groups, language) || null);
  if (topic === TRANSACTION_STATE_TOPIC) return words.transactionsOf(key);
  return topic === SHARE_STATE_TOPIC ? words.shareStateOf(key) : key;
}
