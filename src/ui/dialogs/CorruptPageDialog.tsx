import { useEffect, useEffectEvent, useState } from 'react';
import { changeLook } from '../../app/store/playground-store.ts';
import { brokerByHost } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useWords } from '../context/playground-context.tsx';
import { useSend } from '../menus/use-send.ts';
import { pageState } from '../panels/files/pages.ts';
import { Field, Modal } from '../components/Modal.tsx';

/** Behind the header of the first batch: its checksum covers this byte, so the damage can be found. */
const FIRST_RECORD_AT = 61;

/**
 * Lets a segment rot; Files is open behind it and shows the damage. Only a page that is on the device can rot, which the one page
 * of a young log hardly ever is while its broker writes: so a power cut is offered with it.
 */
export function CorruptPageDialog() {
  const { store } = usePage().playground;
  const words = useWords();
  const send = useSend();
  const look = usePlayground((state) => state.look.files);
  const files = usePlayground((state) => (state.files?.host === look?.host ? state.files?.files : undefined));
  const broker = usePlayground((state) => brokerByHost(state.view, look?.host ?? ''));
  const [cutsPower, setCutsPower] = useState(false);
  const [isAsked, setAsked] = useState(false);
  const { corrupt } = words.files;
  const segments = files?.filter(({ path }) => path.endsWith('.log')) ?? [];
  const segment = segments.find(({ path }) => path === look?.path) ?? segments[0];
  const isWritten = segment !== undefined && segment.onDeviceUpTo > FIRST_RECORD_AT;
  const isClean = isWritten && pageState(segment, 0) !== 'dirty';
  // A command is judged by the disk as it is, so the bit flips only once the power is gone.
  const awaitsCut = cutsPower && broker?.process !== 'off';
  const rot = useEffectEvent(() => {
    if (look !== null && segment !== undefined)
      send([{ type: 'corruptPage', machine: look.host, path: segment.path, page: 0, byte: FIRST_RECORD_AT }]);
    changeLook(store, { dialog: null });
  });
  useEffect(() => {
    if (isAsked && !awaitsCut) rot();
  }, [isAsked, awaitsCut]);
  if (look === null || broker === null) return null;
  const onSubmit = (): void => {
    if (awaitsCut) send([{ type: 'powerOff', machine: look.host }]);
    setAsked(true);
  };
  return (
    <Modal
      title={corrupt.title(words.stage.broker(broker.brokerId))}
      submit={corrupt.submit}
      disabled={isAsked || !(cutsPower ? isWritten : isClean)}
      onSubmit={onSubmit}
    >
      <Field label={corrupt.segment} hint={corrupt.hint}>
        <select
          value={segment?.path ?? ''}
          onChange={(event) => changeLook(store, { files: { ...look, path: event.currentTarget.value, from: 0 } })}
        >
          {segments.map(({ path }) => (
            <option key={path}>{path}</option>
          ))}
        </select>
      </Field>
      {isWritten ? (
        <div className="options" role="radiogroup" aria-label={corrupt.when}>
          <button
            type="button"
            role="radio"
            aria-checked={!cutsPower}
            className="option"
            onClick={() => setCutsPower(false)}
          >
            <b>{corrupt.now}</b>
            <span className={isClean ? 'outlook' : 'outlook bad'}>{isClean ? corrupt.clean : corrupt.dirty}</span>
          </button>
          <button
            type="button"
            role="radio"
            aria-checked={cutsPower}
            className="option"
            onClick={() => setCutsPower(true)}
          >
            <b>{corrupt.afterCut}</b>
            <span className="outlook">{corrupt.cut}</span>
          </button>
        </div>
      ) : (
        <p className="outlook" role="status">
          {files === undefined ? words.files.reading : segment === undefined ? corrupt.noSegment : corrupt.unwritten}
        </p>
      )}
    </Modal>
  );
}
