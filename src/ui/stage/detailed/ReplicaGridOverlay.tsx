import { memo, useMemo, useRef, type KeyboardEvent } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import type { PressPoint } from '../../interactions/press.ts';
import { NOTE, placeBlockHeader, TAG } from '../../layout/card-labels.ts';
import {
  gridOutline,
  gridCells,
  gridCellAt,
  pointIn,
  type GridCell,
  type ReplicaGrid,
} from '../../layout/replica-grid.ts';
import { Pressable } from '../shared/Pressable.tsx';
import { SvgText } from '../shared/SvgText.tsx';
import { shownPartitions } from '../../../projection/lookup.ts';

interface ReplicaGridOverlayProps {
  readonly brokerId: number;
  readonly field: ReplicaGrid;
  readonly focus: string | null;
}

/**
 * Draws the labels and click target of a replica grid. Arrow keys move between replicas and Enter opens the focused
 * one's menu.
 */
export const ReplicaGridOverlay = memo(function ReplicaGridOverlay({
  brokerId,
  field,
  focus,
}: ReplicaGridOverlayProps) {
  const { playground } = usePage();
  const strings = useStrings();
  const partitions = usePlayground((state) => state.view.partitions);
  const places = useMemo(
    () => gridCells(field, { brokerId, partitions: shownPartitions(partitions, focus) }),
    [field, brokerId, partitions, focus],
  );
  const outline = useRef<SVGRectElement>(null);
  const chosen = places.find((place) => place.key === focus) ?? null;
  const choose = (place: GridCell | undefined): void => {
    if (place !== undefined) setUiState(playground.store, { chosenPartition: place.key });
  };
  const openMenu = (at: PressPoint): void => setUiState(playground.store, { menu: { kind: 'partition', at } });
  const press = (at: PressPoint): void => {
    const box = outline.current?.getBoundingClientRect();
    if (box === undefined) return;
    const place = gridCellAt(field, places, pointIn(field, box, at));
    // The first click focuses the partition; the next one opens its menu.
    if (place !== null && place.key === focus) openMenu(at);
    else choose(place ?? undefined);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (step !== undefined)
      choose(places[Math.max(0, Math.min(places.length - 1, (chosen === null ? -1 : places.indexOf(chosen)) + step))]);
    else if ((event.key === 'Enter' || event.key === ' ') && chosen !== null) {
      const box = event.currentTarget.getBoundingClientRect();
      openMenu({ x: box.left + 20, y: box.top + 20 });
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const label = strings.stage.crowd.replicas(strings.stage.broker(brokerId), places.length, chosen?.key ?? null);
  return (
    <Pressable
      data-field
      press={press}
      onKeyDown={onKeyDown}
      label={label}
      hasMenu
      hit={<rect ref={outline} className="hit" {...gridOutline(field)} rx={5} fill="transparent" />}
    >
      {field.blocks.map((block) => {
        const count = places.filter((place) => place.block === block).length;
        const own = chosen?.block === block ? chosen : null;
        return block.nameY === null ? null : (
          <BlockName
            key={block.topics[0]}
            name={block.topics[0] ?? ''}
            count={count}
            x={block.x}
            y={block.nameY}
            width={block.width}
            chosen={own}
          />
        );
      })}
      {field.form === 'tanks' ? <Numbers field={field} places={places} chosen={chosen} /> : null}
    </Pressable>
  );
});

interface NumbersProps {
  readonly field: ReplicaGrid;
  readonly places: readonly GridCell[];
  readonly chosen: GridCell | null;
}

/** Draws the partition numbers, or every other one if they would overlap. */
function Numbers({ field, places, chosen }: NumbersProps) {
  const max = places.reduce((most, place) => Math.max(most, place.partition), 0);
  const step = measure(String(max), { size: 10, bold: true }) + 2 > field.pitch.x ? 2 : 1;
  return (
    <>
      {places.map((place) =>
        Math.round((place.x - place.block.x) / field.pitch.x) % step !== 0 ? null : (
          <SvgText
            key={place.key}
            x={place.x + place.width / 2}
            y={place.y + place.height + 11}
            text={String(place.partition)}
            size={10}
            anchor="middle"
            color={place === chosen ? 'var(--ink)' : 'var(--ink-3)'}
            bold={place === chosen}
          />
        ),
      )}
    </>
  );
}

const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  ArrowUp: -10,
  ArrowDown: 10,
  Home: -1e9,
  End: 1e9,
};

interface BlockNameProps {
  readonly name: string;
  readonly count: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly chosen: GridCell | null;
}

/** Draws a topic's name above its replicas. */
function BlockName({ name, count, x, y, width, chosen }: BlockNameProps) {
  const head = placeBlockHeader(
    {
      topic: name,
      count,
      x,
      width,
      chosen: chosen === null ? null : { key: chosen.key, at: chosen.x + chosen.width / 2 },
    },
    measure,
  );
  return (
    <>
      <SvgText x={x} y={y} text={name} isName size={NOTE.size} color="var(--ink-2)" maxWidth={width} />
      {head.count === null ? null : (
        <SvgText x={head.count.x} y={y} text={head.count.text} size={NOTE.size} color="var(--ink-3)" />
      )}
      {head.chosen === null ? null : (
        <g>
          <rect x={head.chosen.x} y={y - 11} width={head.chosen.width} height={14} rx={4} fill="var(--ink)" />
          <SvgText
            x={head.chosen.x + head.chosen.width / 2}
            y={y}
            text={head.chosen.text}
            size={TAG.size}
            bold
            anchor="middle"
            color="var(--bg)"
          />
        </g>
      )}
    </>
  );
}
