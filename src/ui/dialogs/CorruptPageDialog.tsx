import { useEffect, useEffectEvent, useState } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { brokerByHost } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { useSend } from '../menus/use-send.ts';
import { pageState } from '../panels/files/pages.ts';
import { Field, Modal } from '../components/Modal.tsx';

/** The first byte after the batch header. The checksum covers it, so the corruption is detectable. */
const FIRST_RECORD_AT = 61;

/**
 * Corrupts a segment while the Files panel shows the effect. Only flushed pages can be corrupted, and a young log's
 * single page is usually dirty, so the dialog offers a power cut first.
 */
export function CorruptPageDialog() {
  const { store } = usePage().playground;
  const strings = useStrings();
  const send = useSend();
  const look = usePlayground((state) => state.uiState.files);
  const files = usePlayground((state) => (state.files?.host === look?.host ? state.files?.files : undefined));
  const broker = usePlayground((state) => brokerByHost(state.view, look?.host ?? ''));
  const [cutsPower, setCutsPower] = useState(false);
  const [isAsked, setAsked] = useState(false);
  const { corrupt } = strings.files;
  const segments = files?.filter(({ path }) => path.endsWith('.log')) ?? [];
  const segment = segments.find(({ path }) => path === look?.path) ?? segments[0];
  const isWritten = segment !== undefined && segment.onDeviceUpTo > FIRST_RECORD_AT;
  const isClean = isWritten && pageState(segment, 0) !== 'dirty';
  // The command is validated against the current disk, so it must wait for the power cut.
  const awaitsCut = cutsPower && broker?.process !== 'off';
  const rot = useEffectEvent(() => {
    if (look !== null && segment !== undefined)
      send([{ type: 'corruptPage', machine: look.host, path: segment.path, page: 0, byte: FIRST_RECORD_AT }]);
    setUiState(store, { dialog: null });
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
      help="learn/faults"
      title={corrupt.title(strings.stage.broker(broker.brokerId))}
      submit={corrupt.submit}
      disabled={isAsked || !(cutsPower ? isWritten : isClean)}
      onSubmit={onSubmit}
    >
      <Field label={corrupt.segment} hint={corrupt.hint}>
        <select
          value={segment?.path ?? ''}
          onChange={(event) => setUiState(store, { files: { ...look, path: event.currentTarget.value, from: 0 } })}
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
          {files === undefined ? strings.files.reading : segment === undefined ? corrupt.noSegment : corrupt.unwritten}
        </p>
      )}
    </Modal>
  );
}
