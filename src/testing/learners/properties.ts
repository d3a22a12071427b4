import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';
import type { Oracle } from './oracle.ts';
import type { Screen, TopicCard } from './screen.ts';
import {
  CARD_STATEMENTS,
  failedRecordCount,
  numbersIn,
  STATEMENTS,
  WHY_STATEMENTS,
  type Statement,
  type Subject,
} from './statements.ts';
import { storedRecords, timesProcessed } from './application-oracle.ts';
import { APPLICATION_STATEMENTS, TOPIC_CARD_STATEMENTS } from './application-statements.ts';
import { SHARE_CARD_STATEMENTS, SHARE_STATEMENTS } from './share-statements.ts';
import { CELL_STATEMENTS, ROW_STATEMENTS } from './grid-statements.ts';
import { PRODUCER_STATEMENTS } from './producer-statements.ts';
import { DISK_STATEMENTS } from './disk-statements.ts';
import { LAG_STATEMENTS } from './lag-statements.ts';
import { RECORD_STATEMENTS, recordViolations } from './record-statements.ts';
import { ACTION_STATEMENTS } from './action-statements.ts';
import { STORY_STATEMENTS } from './story-statements.ts';

/** A property that the page broke. Shrinking keeps `property`, while `message` may change. */
export class PropertyFailure extends Error {
  readonly property: string;

  constructor(property: string, message: string) {
    super(message);
    this.property = property;
  }
}

export function check(holds: boolean, property: string, detail: string): asserts holds {
  if (!holds) throw new PropertyFailure(property, detail);
}

/** How often each statement was checked. One that is never found has been reworded, and no longer checks anything. */
export const statementCounts = new Map<RegExp, number>(
  [
    ...STATEMENTS,
    ...CARD_STATEMENTS,
    ...LAG_STATEMENTS,
    ...WHY_STATEMENTS,
    ...APPLICATION_STATEMENTS,
    ...SHARE_STATEMENTS,
    ...STORY_STATEMENTS,
    ...RECORD_STATEMENTS,
    ...ACTION_STATEMENTS,
    ...CELL_STATEMENTS,
    ...DISK_STATEMENTS,
    ...PRODUCER_STATEMENTS,
    ...ROW_STATEMENTS,
    ...Object.values(SHARE_CARD_STATEMENTS).flat(),
    ...Object.values(TOPIC_CARD_STATEMENTS).flat(),
  ].map(([pattern]) => [pattern, 0]),
);

/** Adds statements to `statementCounts`, for checks that this module cannot import because they import it. */
export function countStatements(statements: readonly Statement<never>[]): void {
  for (const [pattern] of statements) statementCounts.set(pattern, 0);
}

const PROPERTIES = [
  recordsAreDrawnRight,
  lanesAreDrawnRight,
  statementsAreTrue,
  lossesAreReported,
  waitsAreExplained,
  failedSendsAreCounted,
  ownRecordIsFollowed,
];

/** Checks an English screen against the engine. */
export function checkScreen(screen: Screen, oracle: Oracle): void {
  checkNoValueIsMissing(screen);
  if (screen.level === 'cluster') checkGrid(screen, oracle);
  const partition = oracle.partition(screen.key ?? '');
  if (partition === undefined || partition.leader === null) return;
  const subject = { oracle, partition, key: partition.key, logs: oracle.logs(partition.key) };
  for (const property of PROPERTIES) property(screen, subject);
}

/** Checks that the Korean screen is complete, and that its sentences name the same brokers as the English ones. */
export function checkTranslation(korean: Screen, english: Screen): void {
  checkNoValueIsMissing(korean);
  for (const part of ['narrator', 'status', 'why'] as const) {
    const brokers = numbersIn(korean[part].match(/브로커 \d+(?![\d대])(?:, \d+)*/g)?.join() ?? '');
    const isTranslated = /[가-힣]/.test(korean[part]) || english[part] === '';
    const agrees = brokers.every((id) => numbersIn(english[part]).includes(id));
    check(isTranslated && agrees, 'both languages agree', `${korean[part]} / ${english[part]}`);
  }
}

/** A decoded metadata record can have an empty ISR or ELR. */
const MISSING_VALUE =
  /undefined|NaN|Infinity|\[object|\bnull\b(?! \()|(?:[Bb]rokers?|[Cc]ontroller|epoch|offset|브로커|컨트롤러|에포크|오프셋) (?:-\d|[.,? ])|\{\}|(?<![:,] (?:ISR|ELR) )\[\]|\((?:은|이|을|과|으)\)/;

function checkNoValueIsMissing({ text, why, accessibleNames }: Screen): void {
  const label = [text, why, accessibleNames]
    .join('|')
    .split(/\|+/)
    .find((one) => MISSING_VALUE.test(one));
  check(label === undefined, 'no value is missing', label ?? '');
}

function brokerCards({ cards }: Screen, { world }: Oracle): (Screen['cards'][number] & { readonly id: number })[] {
  return cards.flatMap((card) => {
    const id = brokerIdOf(serversOf(world), card.host);
    return id === null ? [] : [{ ...card, id }];
  });
}

function recordsAreDrawnRight(screen: Screen, { oracle, logs }: Subject): void {
  if (screen.level !== 'replicas') return;
  const cards = brokerCards(screen, oracle);
  check(cards.length > 0, 'the brokers are drawn', screen.text);
  for (const { id, records } of cards) {
    const isTorn = oracle.trace.some(({ event }) => event.type === 'PoweredOff' && event.tornFiles.length > 0);
    for (const { offset, isCommitted, value } of records) {
      const place = `offset ${offset} on broker ${id}, with the high watermark at ${logs.highWatermark}`;
      const property = isCommitted
        ? 'only committed records are drawn as committed'
        : 'committed records are drawn as committed';
      check(isCommitted === logs.isCommitted(id, offset), property, place);
      check(value !== '' || isTorn, 'records show their values', place);
    }
  }
}

function lanesAreDrawnRight({ showsPartitions, topicCards, narrator }: Screen, { oracle, partition }: Subject): void {
  if (!showsPartitions) return;
  const lanes = topicCards.filter(({ names }) => names[0] === 'lane');
  for (const { key, leaderEpoch } of oracle.image.partitions.filter(({ topic }) => topic === partition.topic)) {
    check(
      lanes.some(({ names }) => names[1] === key),
      'every partition has a lane',
      key,
    );
    if (leaderEpoch > 0 && oracle.workingLeader(key) === null)
      check(
        /unavailable|new leader|being deleted| lost \d|record was lost|gave up on your/.test(narrator),
        'an outage of any lane is reported',
        key,
      );
  }
  for (const lane of lanes) checkCells(lane, oracle);
}

/** Compares each row of Cluster with the engine, and its troubles with what the narrator says. */
function checkGrid({ rows, narrator }: Screen, oracle: Oracle): void {
  for (const { key, name, cells } of rows) {
    const partition = oracle.partition(key);
    check(partition !== undefined, 'a row is a partition', key);
    if (partition.leader === null) continue;
    const subject = { oracle, partition, key, logs: oracle.logs(key) };
    checkStatements(ROW_STATEMENTS, name, subject);
    for (const id of partition.replicas)
      check(
        cells.some(({ brokerId }) => brokerId === id),
        'every replica has a cell',
        `${key} on broker ${id}`,
      );
    for (const { brokerId: id, name: text, offset, element } of cells) {
      checkStatements(LAG_STATEMENTS, `|${element.querySelector('[role=timer]')?.getAttribute('aria-label') ?? ''}`, {
        ...subject,
        id,
      });
      check(
        CELL_STATEMENTS.some(([pattern]) => text.match(pattern) !== null),
        'every cell is checked',
        text,
      );
      checkStatements(CELL_STATEMENTS, `${text}|${offset}`, { ...subject, id });
    }
    if (partition.leaderEpoch > 0 && oracle.workingLeader(key) === null && !key.startsWith('__'))
      check(
        /unavailable|new leader|being deleted| lost \d|record was lost|gave up on your/.test(narrator),
        'an outage of any row is reported',
        key,
      );
  }
}

/** Compares a lane's cells with its leader's log, and their badges with what the lane's groups processed. */
function checkCells({ names: [, key = ''], cells, text: laneText }: TopicCard, oracle: Oracle): void {
  const records = storedRecords(oracle, key);
  if (records === null) return;
  const { highWatermark } = oracle.logs(key);
  const groups = [...laneText.matchAll(/\|([\w-]+): (?:\w+-\d|no consumer)/g)].map(([, id]) => id);
  for (const { offset, look, text } of cells.filter((cell) => !cell.look.endsWith('fold'))) {
    const [record, place] = [records.get(offset), `${key} at ${offset}, drawn as ${look} ${text}`];
    check(
      (record === undefined) === ['compacted', 'deleted', 'missing'].includes(look),
      'a lane shows the records of its leader',
      place,
    );
    if (record === undefined) continue;
    const { state, value, leaderEpoch } = record;
    const looks = { marker: 'marker', aborted: 'aborted', open: 'open', plain: 'committed' };
    const expected = offset >= highWatermark && (state === 'open' || state === 'plain') ? 'uncommitted' : looks[state];
    check(
      look === expected || (look === 'mine' && ['hello', 'poison'].includes(value)),
      'a record looks like its state',
      `${place}, but ${expected}`,
    );
    if (state === 'marker') continue;
    check(
      text.includes(record.key.slice(0, 2)) && text.includes(/#\d+/.exec(value)?.[0].slice(0, 5) ?? value.slice(0, 3)),
      'a record shows its key and value',
      `${place}, but ${value}`,
    );
    const times = groups.map(
      (id) =>
        timesProcessed(
          oracle,
          (one) => one.group === id && one.key === key && one.offset === offset && one.leaderEpoch === leaderEpoch,
        )[0] ?? 0,
    );
    const badge = text.includes('skipped') ? 0 : Number(/×(\d+)/.exec(text)?.[1] ?? 1);
    check(
      badge === 1 ? times.every((count) => count < 2) : times.includes(badge),
      'a badge says how often a record was processed',
      `${place}, but ${times.join()}`,
    );
  }
}

function statementsAreTrue(screen: Screen, subject: Subject): void {
  // The drawing of Controllers is about the metadata log, and has checks of its own.
  const pageText = screen.level === 'controllers' ? `|${screen.narrator}|${screen.status}|` : screen.text;
  checkStatements(STATEMENTS, pageText, subject);
  checkStatements(APPLICATION_STATEMENTS, pageText, subject);
  checkStatements(ACTION_STATEMENTS, screen.narrator, subject);
  checkStatements(STORY_STATEMENTS, screen.narrator, subject);
  checkStatements(SHARE_STATEMENTS, `${screen.narrator}|${screen.why}`, subject);
  for (const { names, text } of screen.topicCards) {
    const [kind = '', name = '', groupId = ''] = names;
    checkStatements(TOPIC_CARD_STATEMENTS[kind] ?? SHARE_CARD_STATEMENTS[kind] ?? [], text, {
      oracle: subject.oracle,
      name,
      groupId,
    });
  }
  checkStatements(WHY_STATEMENTS, screen.why, subject);
  for (const { id, text } of brokerCards(screen, subject.oracle))
    checkStatements([...CARD_STATEMENTS, ...LAG_STATEMENTS], text, { ...subject, id });
}

export function checkStatements<Of>(statements: readonly Statement<Of>[], text: string, subject: Of): void {
  for (const [pattern, isTrue] of statements) {
    for (const [found, ...groups] of text.matchAll(pattern)) {
      statementCounts.set(pattern, (statementCounts.get(pattern) ?? 0) + 1);
      check(isTrue(subject, ...groups), `${pattern.source} is true`, `"${found}" in ${text.slice(0, 250)}`);
    }
  }
}

/** For this long after the high watermark falls, the page must say so. */
const LOSS_REPORT_US = 10_000_000;

function lossesAreReported({ narrator, status }: Screen, { oracle, logs: { lostAtUs } }: Subject): void {
  if (lostAtUs === null || oracle.world.nowUs - lostAtUs > LOSS_REPORT_US) return;
  // The result of a later action takes the narrator's place.
  const isSuperseded = oracle.world.commands.some(({ atUs }) => atUs >= lostAtUs);
  check(isSuperseded || /lost \d+ \w+ record|records? w\w+ lost/.test(narrator + status), 'a loss is reported', status);
}

function waitsAreExplained({ narrator, status, level, text: pageText }: Screen, { oracle, key }: Subject): void {
  // Replicas has no status line on a wide screen. There, a loss takes the narrator's place for a while.
  const isLoss = / lost \d|record was lost|gave up on your/.test(narrator);
  // On Controllers the narrator follows the control plane, and the status line and the drawing report the partitions.
  const text =
    level === 'controllers' ? `${narrator} ${status} ${pageText}` : isLoss ? `${narrator} ${status}` : narrator;
  if (text.includes('is being deleted')) return;
  if (oracle.workingLeader(key) === null) check(/unavailable|new leader/.test(text), 'an outage is reported', text);
  else if (oracle.stalledFollowers(key).length > 0)
    check(/waiting for|cannot|unavailable|acks=all/.test(text), 'stalled commits are reported', text);
  if (/^(?:All|You|Broker)[^.]*\. The partition is unavailable|^\S+ has no leader and/.test(narrator))
    check(
      /To get a leader|To restore the quorum|unavailable until|(?:will|would) elect|are electing|Waiting for|shutdown can finish|only an unclean|have lost their disks/.test(
        narrator,
      ),
      'an outage says what it waits for',
      narrator,
    );
}

function ownRecordIsFollowed(screen: Screen, subject: Subject): void {
  checkStatements(RECORD_STATEMENTS, screen.text, subject);
  for (const [property, detail] of recordViolations(screen, subject)) check(false, property, detail);
}

function failedSendsAreCounted({ text, level }: Screen, { oracle }: Subject): void {
  const count = failedRecordCount(oracle, 'producer-1');
  const [heading, figure] =
    level === 'cluster' ? ['|producer-1|', `|${count} failed`] : ['|Producer|', `given up on ${count} record`];
  if (count === 0 || oracle.status('producer-1') !== 'running' || !text.includes(heading)) return;
  check(text.includes(figure), 'failed sends are counted', `${count} records failed`);
}
