import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';
import type { Oracle } from './oracle.ts';
import type { Screen } from './screen.ts';
import {
  CARD_STATEMENTS,
  failedRecordCount,
  numbersIn,
  STATEMENTS,
  WHY_STATEMENTS,
  type Statement,
  type Subject,
} from './statements.ts';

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
  [...STATEMENTS, ...CARD_STATEMENTS, ...WHY_STATEMENTS].map(([pattern]) => [pattern, 0]),
);

const PROPERTIES = [
  recordsAreDrawnRight,
  statementsAreTrue,
  lossesAreReported,
  waitsAreExplained,
  failedSendsAreCounted,
];

/** Checks an English screen against the engine. */
export function checkScreen(screen: Screen, oracle: Oracle): void {
  checkNoValueIsMissing(screen);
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

const MISSING_VALUE =
  /undefined|NaN|Infinity|\[object|\bnull\b(?! \()|(?:[Bb]rokers?|[Cc]ontroller|epoch|offset|브로커|컨트롤러|에포크|오프셋) (?:-\d|[.,? ])|\{\}|\[\]|\((?:은|이|을|과|으)\)/;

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

function statementsAreTrue(screen: Screen, subject: Subject): void {
  checkStatements(STATEMENTS, screen.text, subject);
  checkStatements(WHY_STATEMENTS, screen.why, subject);
  for (const { id, text } of brokerCards(screen, subject.oracle))
    checkStatements(CARD_STATEMENTS, text, { ...subject, id });
}

function checkStatements<Of>(statements: readonly Statement<Of>[], text: string, subject: Of): void {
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

function waitsAreExplained({ narrator, status, level }: Screen, { oracle, key }: Subject): void {
  // Simple has no status line on a wide screen. There, a loss takes the narrator's place for a while.
  const text = level === 'simple' && !/ lost \d/.test(narrator) ? narrator : `${narrator} ${status}`;
  if (text.includes('is being deleted')) return;
  if (oracle.workingLeader(key) === null) check(/unavailable|new leader/.test(text), 'an outage is reported', text);
  else if (oracle.stalledFollowers(key).length > 0)
    check(/waiting for|cannot|unavailable|acks=all/.test(text), 'stalled commits are reported', text);
  if (/^(?:All|You|Broker)[^.]*\. The partition is unavailable|^\S+ has no leader and/.test(narrator))
    check(
      /To get a leader|unavailable until|will elect|are electing|Waiting for/.test(narrator),
      'an outage says what it waits for',
      narrator,
    );
}

function failedSendsAreCounted({ text }: Screen, { oracle }: Subject): void {
  const count = failedRecordCount(oracle, 'producer-1');
  if (count === 0 || oracle.status('producer-1') !== 'running' || !text.includes('|Producer|')) return;
  check(text.includes(`given up on ${count} record`), 'failed sends are counted', `${count} records failed`);
}
