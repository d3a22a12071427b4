import type { DOMAttributes, MouseEvent } from 'react';
import type { JavaLine } from '../../engine/client/application/java-listing.ts';
import { orderIdOf } from '../../projection/application-code.ts';
import type { InstanceView } from '../../projection/applications-view.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { JavaText, RunningNote } from '../components/CodeListing.tsx';
import type { Edits } from './use-edits.ts';
import { useClock } from './use-exercise.ts';
import type { LineDrag } from './use-line-drag.ts';

interface LineProps {
  readonly line: number;
  readonly instances: readonly InstanceView[];
  readonly isEditable: boolean;
  readonly edits: Edits;
}

interface EditorLineProps extends LineProps {
  readonly java: JavaLine;
  readonly isSelected: boolean;
  readonly drag: LineDrag | null;
  readonly handle: DOMAttributes<HTMLElement>;
  readonly onPress: (line: number) => void;
}

/** One line of the program. Its buttons are for pointers, and the keyboard acts on the row. */
export function EditorLine({
  line,
  java,
  instances,
  isEditable,
  isSelected,
  drag,
  handle,
  edits,
  onPress,
}: EditorLineProps) {
  const strings = usePanelStrings().code.editor;
  const here = instances.filter((one) => (one.status === 'starting' ? 1 : one.execution?.line) === line);
  const isArmed = instances.some(({ crashLine }) => crashLine === line);
  const hasCrashed = instances.some(({ lastCrash }) => lastCrash?.line === line);
  const mark = isArmed ? 'armed' : here.length > 0 ? 'running' : hasCrashed ? 'crashed' : null;
  const remove = (event: MouseEvent): void => {
    event.stopPropagation();
    // After the first click of a double click, the next line is under the pointer.
    if (event.detail <= 1) edits.remove(line);
  };
  return (
    <div
      className="code-line"
      role="row"
      tabIndex={isSelected ? 0 : -1}
      aria-selected={isSelected}
      aria-current={here.length > 0 ? 'step' : undefined}
      data-line={line}
      data-dragged={drag?.line === line ? '' : undefined}
      data-drop={drag?.beforeLine === line ? 'above' : drag?.beforeLine === line + 1 ? 'below' : undefined}
      onClick={() => onPress(line)}
    >
      <span role="gridcell">
        <button
          type="button"
          className="code-gutter"
          tabIndex={-1}
          aria-label={strings.crashBefore(line)}
          aria-pressed={isArmed}
          onClick={() => edits.toggleCrash(line)}
        >
          <span className="code-mark" data-mark={mark}>
            {mark === null ? null : <Icon name={mark === 'running' ? 'arrowRight' : 'bolt'} size={13} />}
          </span>
          {line}
        </button>
      </span>
      <span role="gridcell" className="code-tool">
        {isEditable ? (
          <button type="button" className="code-handle" tabIndex={-1} aria-label={strings.moveLine(line)} {...handle}>
            <Icon name="grip" size={16} />
          </button>
        ) : null}
      </span>
      <span role="gridcell" className="code-text">
        <JavaText {...java} />
        <RunningNote>
          {here.map((one) => (
            <InstanceNote key={one.host} instance={one} isNamed={instances.length > 1} />
          ))}
        </RunningNote>
        {instances.map((one) => (
          <FaultNotes key={one.host} instance={one} line={line} isNamed={instances.length > 1} />
        ))}
      </span>
      {isEditable ? (
        <span role="gridcell" className="code-tool code-remove">
          <button type="button" tabIndex={-1} aria-label={strings.removeLine(line)} onClick={remove}>
            <Icon name="trash" size={14} />
          </button>
        </span>
      ) : null}
    </div>
  );
}

interface NoteProps {
  readonly instance: InstanceView;
  readonly isNamed: boolean;
}

function InstanceNote({ instance: { host, status, execution }, isNamed }: NoteProps) {
  const { editor, orderNumber } = usePanelStrings().code;
  const order = execution?.order ?? null;
  const running = execution === null ? editor.startsHere : execution.isBlocked ? editor.waiting : editor.runsNext;
  return (
    <span className="code-instance">
      {isNamed ? `${host}: ` : ''}
      <b>{status === 'paused' ? editor.pausedHere : running}</b>
      {order === null || isNamed ? '' : ` · ${orderNumber(orderIdOf(order))}`}
    </span>
  );
}

function FaultNotes({ instance, line, isNamed }: NoteProps & { readonly line: number }) {
  const strings = usePanelStrings().code.editor;
  const clock = useClock();
  const { host, crashLine, lastCrash, lastException: thrown } = instance;
  const name = isNamed ? `${host}: ` : '';
  const crashed = lastCrash?.line === line ? strings.crashedAt(clock(lastCrash.atUs)) : null;
  const crash = crashLine === line ? strings.willCrash : crashed;
  return (
    <>
      {crash === null ? null : <span className="code-fault">{name + crash}</span>}
      {thrown?.line === line ? (
        <span className="code-fault" title={thrown.message}>
          {name + (thrown.isCaught ? strings.caughtAt : strings.threwAt)(thrown.error, clock(thrown.atUs))}
        </span>
      ) : null}
    </>
  );
}

/** Offers what the keys and a drag do to a line, as buttons. */
export function LineActions({ line, instances, isEditable, edits }: LineProps) {
  const strings = usePanelStrings().code.editor;
  const isArmed = instances.some(({ crashLine }) => crashLine === line);
  const editing = [
    [strings.moveUp, () => edits.move(line, 'up')],
    [strings.moveDown, () => edits.move(line, 'down')],
    [strings.remove, () => edits.remove(line)],
  ] as const;
  const crash = [isArmed ? strings.clearCrash : strings.crashHere, () => edits.toggleCrash(line)] as const;
  return (
    <div role="row">
      <div role="gridcell" className="code-actions">
        {[...(isEditable ? editing : []), crash].map(([text, press], i) => (
          <button key={i} type="button" className="btn" onClick={press}>
            {text}
          </button>
        ))}
      </div>
    </div>
  );
}
