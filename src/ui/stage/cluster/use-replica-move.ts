import { useEffect, useRef, useState, type PointerEvent, type TouchEvent } from 'react';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import type { Command } from '../../../engine/world/command.ts';
import { moveOf } from '../../../projection/grid/move-replica.ts';
import { partitionsByKey } from '../../../projection/lookup.ts';
import { showNotice } from '../../components/notices.ts';
import { usePage, usePanelStrings } from '../../context/playground-context.tsx';
import { sendCommands } from '../../menus/use-send.ts';
import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import { select } from '../../../app/store/selection.ts';
import type { ClusterStrings } from './cell-look.ts';
import { middleOf } from './grid-frame.ts';
import type { GridScene } from './use-grid-scene.ts';

export interface ReplicaId {
  readonly key: string;
  readonly brokerId: number;
}

/** A replica that the user has lifted. */
export interface ReplicaMove extends ReplicaId {
  /** The broker over which it is. */
  readonly to: number;
  /** The middle of the cell, while a pointer holds it. */
  readonly x: number | null;
  /** Whether it is sliding back after a forbidden drop. */
  readonly isReturning: boolean;
}

/** The latest move that the user has asked for. */
export interface MoveRequest {
  readonly key: string;
  readonly to: number;
  readonly atUs: number;
}

const DRAG_FROM_PX = 6;
const LONG_PRESS_MS = 500;
const RETURN_MS = 360;
const SCROLL_EVERY_MS = 200;

/** Returns the command that moves a replica, or a sentence that says why it cannot move there. */
export function checkMove(
  state: PlaygroundState,
  { key, brokerId }: ReplicaId,
  to: number,
  strings: ClusterStrings,
): Command | string {
  const { view, uiState, preferences } = state;
  const partition = partitionsByKey(view.partitions).get(key);
  const move = partition === undefined ? 'isDeleting' : moveOf(view, partition, brokerId, to);
  if (typeof move === 'string') return strings.refusals[move](key, to);
  return (uiState.commandsRejected ?? uiState.whyForbidden?.(move))?.[preferences.language] ?? move;
}

export function replicaAt(target: EventTarget): ReplicaId | null {
  const cell = target instanceof Element ? target.closest<HTMLElement>('[data-replica]:not(.deleted)') : null;
  const [key, brokerId] = cell?.dataset['replica']?.split(' ') ?? [];
  return key === undefined ? null : { key, brokerId: Number(brokerId) };
}

/** Holds the replica that the user is moving, and reassigns it on the drop. */
export function useReplicaMove() {
  const { playground } = usePage();
  const { cluster: strings, stage } = usePanelStrings();
  const [move, setMove] = useState<ReplicaMove | null>(null);
  const [request, setRequest] = useState<MoveRequest | null>(null);
  const isReturning = move?.isReturning === true;
  useEffect(() => {
    const timer = isReturning ? setTimeout(() => setMove(null), RETURN_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isReturning]);
  const drop = (replica: ReplicaId, to: number): void => {
    if (to === replica.brokerId) return setMove(null);
    const outcome = checkMove(playground.store.getState(), replica, to, strings);
    if (typeof outcome === 'string') {
      showNotice({ kind: 'hint', text: outcome });
      return setMove({ ...replica, to: replica.brokerId, x: null, isReturning: true });
    }
    setMove(null);
    select(playground.store, { kind: 'partition', key: replica.key });
    const state = playground.store.getState();
    setRequest({ key: replica.key, to, atUs: state.view.nowUs });
    if (!isTimeAdvancing(state)) showNotice({ kind: 'hint', text: stage.messages.paused });
    sendCommands(playground, [outcome]);
  };
  return { move, request, setMove, drop };
}

export type ReplicaMover = ReturnType<typeof useReplicaMove>;

interface Press extends ReplicaId {
  readonly x: number;
  readonly y: number;
  readonly timer: ReturnType<typeof setTimeout> | undefined;
}

/** Returns the grid's pointer handlers. A mouse drags a cell, and a finger holds it to get a list of brokers. */
export function useReplicaDrag(
  scene: GridScene,
  { move, setMove, drop }: ReplicaMover,
  onLongPress: (replica: ReplicaId) => void,
) {
  const press = useRef<Press | null>(null);
  /** Whether the press became a drag or a long press, so that its click must do nothing. */
  const gesture = useRef({ isSpent: false, scrolledMs: 0 });
  const release = (): void => {
    clearTimeout(press.current?.timer);
    press.current = null;
  };
  const onPointerDown = (event: PointerEvent): void => {
    const replica = replicaAt(event.target);
    release();
    gesture.current.isSpent = false;
    if (replica === null || event.button !== 0) return;
    const hold = (): void => {
      gesture.current.isSpent = true;
      onLongPress(replica);
    };
    const timer = event.pointerType === 'touch' ? setTimeout(hold, LONG_PRESS_MS) : undefined;
    press.current = { ...replica, x: event.clientX, y: event.clientY, timer };
  };
  const onPointerMove = (event: PointerEvent<HTMLElement>): void => {
    const held = press.current;
    if (held === null) return;
    const { isSpent, scrolledMs } = gesture.current;
    if (!isSpent && Math.hypot(event.clientX - held.x, event.clientY - held.y) < DRAG_FROM_PX) return;
    // Escape has put the replica back.
    if (held.timer !== undefined || event.buttons === 0 || (isSpent && move === null)) return release();
    event.currentTarget.setPointerCapture(event.pointerId);
    const { left, width } = event.currentTarget.getBoundingClientRect();
    // Projector mode zooms the page.
    const x = scene.frame.grid.x + (event.clientX - left) / (width / scene.frame.grid.width || 1);
    const [nearest] = scene.columns.toSorted((a, b) => Math.abs(middleOf(a) - x) - Math.abs(middleOf(b) - x));
    if (nearest === undefined) return;
    const scrolls =
      (x < scene.frame.columnsX || x > scene.frame.statusX) && event.timeStamp - scrolledMs > SCROLL_EVERY_MS;
    if (scrolls) scene.reveal(null, nearest.index + Math.sign(x - middleOf(nearest)));
    gesture.current = { isSpent: true, scrolledMs: scrolls ? event.timeStamp : scrolledMs };
    setMove({ key: held.key, brokerId: held.brokerId, to: nearest.brokerId, x, isReturning: false });
  };
  const end = (isDrop: boolean): void => {
    const isDragging = press.current !== null && move !== null && move.x !== null;
    release();
    if (isDragging) drop(move, isDrop ? move.to : move.brokerId);
  };
  /** A long press also raises `contextmenu` on some phones. */
  const isGesture = (): boolean => gesture.current.isSpent || press.current?.timer !== undefined;
  return {
    isGesture,
    handlers: {
      onPointerDown,
      onPointerMove,
      onPointerUp: () => end(true),
      onPointerCancel: () => end(false),
      // The mouse events that follow a touch would close the list of brokers.
      onTouchEnd: (event: TouchEvent) =>
        gesture.current.isSpent && event.cancelable ? event.preventDefault() : undefined,
    },
  };
}
