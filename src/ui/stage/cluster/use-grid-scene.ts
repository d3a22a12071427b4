import { useLayoutEffect, useMemo, useState } from 'react';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import type { GridTopic } from '../../../projection/grid/grid-view.ts';
import { brokerById } from '../../../projection/lookup.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import type { Size } from '../../interactions/use-size.ts';
import { clamp } from '../../layout/geometry.ts';
import { useHasStrip } from '../simple/ControllerStrip.tsx';
import { columnsOf, gridFrameOf, wallsOf, type GridBroker, type GridColumn, type GridFrame } from './grid-frame.ts';
import { linePlanOf, placedLinesOf, scrollToShow, type LinePlan, type PlacedLine } from './grid-lines.ts';
import { gridBrokers, gridTopics, networkFaults } from './grid-selectors.ts';
import { isFigure as selectIsFigure } from '../../../app/store/selectors.ts';
import { selectedRow } from '../../../app/store/cluster-rows.ts';

/** The number of columns and of lines that have been scrolled away. */
export interface GridScroll {
  readonly column: number;
  readonly line: number;
}

/** Where everything that is in view is drawn. */
export interface GridScene {
  readonly frame: GridFrame;
  readonly brokers: readonly GridBroker[];
  readonly walls: readonly number[];
  readonly plan: LinePlan;
  readonly scroll: GridScroll;
  readonly columns: readonly GridColumn[];
  readonly lines: readonly PlacedLine[];
  readonly selected: string | null;
  readonly scrollTo: (scroll: GridScroll) => void;
  /** Scrolls until a line and a column are in view. */
  readonly reveal: (id: string | null, column: number | null) => void;
  readonly setFolded: (topic: string, isFolded: boolean) => void;
}

function useGridFrame(size: Size, isEmbedded: boolean, topics: readonly GridTopic[]) {
  const brokers = usePlayground(gridBrokers);
  const sides = usePlayground((state) => networkFaults(state).sides);
  const hasStrip = useHasStrip(usePlayground(selectedRow));
  const isLoaded = usePlayground(({ view }) => view.run.hardware !== undefined);
  const isFigure = usePlayground(selectIsFigure);
  const nameLength = Math.max(0, ...topics.map(({ keys }) => keys.at(-1)?.length ?? 0));
  return useMemo(() => {
    const walls = wallsOf(brokers, sides);
    return {
      brokers,
      walls,
      frame: gridFrameOf({ size, isEmbedded, isFigure, brokers, nameLength, hasStrip, isLoaded, walls }),
    };
  }, [size, isEmbedded, isFigure, brokers, sides, nameLength, hasStrip, isLoaded]);
}

/** The columns follow the row that the story selects, and stay in place when the user selects one. */
function storyLeaderOf(state: PlaygroundState): string | null {
  return state.uiState.chosenPartition === null
    ? (brokerById(state.view, selectedRow(state)?.leader ?? null)?.host ?? null)
    : null;
}

function newestMark({ uiState }: PlaygroundState) {
  return uiState.marks.at(-1)?.target;
}

/** Lays out the grid. It opens and scrolls to the selected row, and to what the newest lesson text refers to. */
export function useGridScene(size: Size, isEmbedded: boolean): GridScene {
  const { store } = usePage().playground;
  const topics = usePlayground(gridTopics);
  const selected = usePlayground((state) => selectedRow(state)?.key ?? null);
  const markedKey = usePlayground((state) => {
    const target = newestMark(state);
    return target?.kind === 'partition' ? target.key : null;
  });
  const markedHost = usePlayground((state) => {
    const target = newestMark(state);
    return target !== undefined && 'host' in target ? target.host : null;
  });
  const { brokers, walls, frame } = useGridFrame(size, isEmbedded, topics);
  const [folding, setFolding] = useState({ folded: [] as readonly string[], opened: null as string | null });
  const [wanted, scrollTo] = useState<GridScroll>({ column: 0, line: 0 });
  const [sought, setSought] = useState<{ readonly key: string | null; readonly host: string | null } | null>(null);
  const scene = useMemo((): GridScene => {
    const { folded, opened } = folding;
    const preferred = topics.some(({ topic }) => topic === opened) ? opened : topicOf(selected);
    const plan = linePlanOf(frame, { topics, selected, folded, preferred });
    const scroll = {
      column: clamp(wanted.column, 0, Math.max(0, brokers.length - frame.columnCount)),
      line: clamp(wanted.line, 0, plan.maxScroll),
    };
    return {
      frame,
      brokers,
      walls,
      plan,
      scroll,
      selected,
      scrollTo,
      columns: columnsOf(frame, { brokers, walls }, scroll.column),
      lines: placedLinesOf(frame, plan, scroll.line),
      reveal: (id, column) =>
        scrollTo({
          column:
            column === null || column < 0
              ? scroll.column
              : clamp(scroll.column, column + 1 - frame.columnCount, column),
          line: id === null ? scroll.line : scrollToShow(frame, plan, scroll.line, id),
        }),
      setFolded: (topic, isFolded) => setFolding((now) => withFolded(now.folded, topic, isFolded, preferred)),
    };
  }, [frame, brokers, walls, topics, selected, folding, wanted]);
  const seek = (key: string | null, host: string | null): void => {
    const topic = topicOf(key);
    if (topic !== null) setFolding(({ folded }) => withFolded(folded, topic, false, null));
    if (key !== null || host !== null) setSought({ key, host });
  };
  useLayoutEffect(() => seek(selected, storyLeaderOf(store.getState())), [selected, store]);
  useLayoutEffect(() => seek(markedKey, markedHost), [markedKey, markedHost]);
  // The lines are known only after the topic has opened.
  useLayoutEffect(() => {
    if (sought === null) return;
    setSought(null);
    scene.reveal(
      sought.key,
      scene.brokers.findIndex(({ host }) => host === sought.host),
    );
  }, [sought, scene]);
  return scene;
}

function topicOf(key: string | null): string | null {
  return key === null ? null : parsePartitionName(key).topic;
}

function withFolded(folded: readonly string[], topic: string, isFolded: boolean, opened: string | null) {
  const others = folded.filter((one) => one !== topic);
  return isFolded ? { folded: [...others, topic], opened } : { folded: others, opened: topic };
}
