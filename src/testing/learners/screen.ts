import { showsPartitions } from '../../app/store/selectors.ts';
import { plainText } from '../../projection/narration/sentence.ts';
import { formatFact, formatSubject } from '../../projection/why/format-why.ts';
import { notices } from '../../ui/components/notices.ts';
import type { LearnerPage } from './learner-page.test-support.tsx';
import type { Level } from '../../scenario/links/view-state.ts';
import { narratedPartition } from '../../ui/narrator/narration-input.ts';

/** What a learner sees. In its texts, `|` separates labels. */
export interface Screen {
  /** The partition that the narrator reports on. */
  readonly key: string | null;
  readonly level: Level;
  readonly narrator: string;
  readonly status: string;
  /** The open explanation, or an empty string. */
  readonly why: string;
  /** All visible text except the records. */
  readonly text: string;
  readonly accessibleNames: string;
  readonly cards: readonly Card[];
  readonly showsPartitions: boolean;
  readonly topicCards: readonly TopicCard[];
  readonly buttons: readonly HTMLElement[];
  /** The rows of Cluster that are in view. */
  readonly rows: readonly DrawnRow[];
}

export interface DrawnRow {
  readonly key: string;
  /** Its accessible name, which includes its status. */
  readonly name: string;
  readonly cells: readonly {
    readonly brokerId: number;
    readonly name: string;
    readonly offset: string;
    readonly element: HTMLElement;
  }[];
}

/** A lane, a group or a member in the Partitions level. */
export interface TopicCard {
  /** For example `lane orders-0`, `reader orders billing` or `member consumer-1`, split at the spaces. */
  readonly names: readonly string[];
  /** This includes the text for screen readers. */
  readonly text: string;
  readonly cells: readonly { readonly offset: number; readonly look: string; readonly text: string }[];
}

interface Card {
  readonly host: string;
  readonly text: string;
  readonly records: readonly DrawnRecord[];
}

interface DrawnRecord {
  readonly offset: number;
  readonly isCommitted: boolean;
  /** Null if the tank is too narrow for values. */
  readonly value: string | null;
}

/** Reads the page in one pass over its DOM. */
export function readScreen({ container, playground }: LearnerPage): Screen {
  const state = playground.store.getState();
  const parts = { narrator: '', status: '', accessibleNames: '' };
  const cards: Card[] = [];
  const topicCards: TopicCard[] = [];
  const cells: TopicCard['cells'][number][] = [];
  const buttons: HTMLElement[] = [];
  const read = (element: Element, records: DrawnRecord[]): string => {
    const [name] = (element.getAttribute('class') ?? '').split(' ');
    if (name === 'record') records.push(drawnRecord(element));
    // Announcements for screen readers are throttled, so they may be out of date.
    if (name === 'record' || name === 'sr-only') return '';
    if (name === 'narrator-line') return (parts.narrator = normalized(element.textContent));
    if (name === 'standing') return (parts.status = normalized(element.textContent));
    if (element.localName === 'button') buttons.push(element as HTMLElement);
    parts.accessibleNames += `${element.getAttribute('aria-label') ?? ''}|`;
    const host = element.getAttribute('data-host');
    const own = host === null ? records : [];
    let text = element.getAttribute('aria-pressed') === 'true' ? 'pressed|' : '';
    for (let child = element.firstChild; child !== null; child = child.nextSibling)
      text += child instanceof Element ? `|${read(child, own)}|` : (child.nodeValue ?? '');
    if (host !== null) cards.push({ host, text: normalized(text), records: own });
    const offset = element.getAttribute('data-offset');
    if (offset !== null)
      cells.push({
        offset: Number(offset),
        look: element.querySelector('[data-look]')?.getAttribute('data-look') ?? '',
        text: normalized(text),
      });
    const names = element.getAttribute('data-link-end')?.split(' ');
    if (names !== undefined)
      topicCards.push({
        names,
        text: normalized(`|${element.getAttribute('aria-label') ?? element.getAttribute('title') ?? ''}|${text}`),
        cells: names[0] === 'lane' ? cells.splice(0) : [],
      });
    return text;
  };
  const { answer = null } = state.why ?? {};
  const [{ servers }, { language }] = [state.view.run, state.preferences];
  const sentences =
    answer === null
      ? []
      : [
          formatSubject(servers, language, answer.subject),
          ...answer.steps.map(({ fact }) => formatFact(servers, language, fact)),
        ];
  const why = sentences.map(plainText).join('|');
  const text = normalized([read(container, []), ...notices.getState().map((notice) => notice.text)].join('|'));
  return {
    ...parts,
    key: narratedPartition(state)?.key ?? null,
    showsPartitions: showsPartitions(state),
    topicCards,
    level: state.uiState.level,
    why,
    text,
    cards,
    buttons,
    rows: [...container.querySelectorAll('.partition-row')].map(drawnRow),
  };
}

function drawnRow(row: Element): DrawnRow {
  return {
    key: row.getAttribute('data-line') ?? '',
    name: row.querySelector('.row-name')?.getAttribute('aria-label') ?? '',
    cells: [...row.querySelectorAll<HTMLElement>('[data-replica]')].map((element) => ({
      brokerId: Number(element.getAttribute('data-replica')?.split(' ')[1]),
      name: element.querySelector('.cell-name')?.textContent ?? '',
      offset: element.querySelector('.cell-offset')?.textContent ?? '',
      element,
    })),
  };
}

function drawnRecord(element: Element): DrawnRecord {
  return {
    offset: Number(element.getAttribute('data-offset')),
    isCommitted: ['wet', 'dead'].includes(element.parentElement?.getAttribute('data-state') ?? ''),
    value: element.firstChild?.nextSibling?.nextSibling?.textContent ?? null,
  };
}

function normalized(text: string): string {
  return text.replaceAll(/\|+/g, '|').replaceAll(/\s/g, ' ');
}
