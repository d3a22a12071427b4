import { useEffect, useMemo, useRef, useState } from 'react';
import type { FileStatus } from '../../../engine/machine/disk-view.ts';
import { setUiState, type FilesUiState } from '../../../app/store/playground-store.ts';
import { cutPart, type FilePart } from '../../../projection/disk/files-view.ts';
import { fileKindOf } from '../../../projection/files/decode-file.ts';
import type { FileDecodeError, FileSpan } from '../../../projection/files/span.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { usePage, usePanelStrings } from '../../context/playground-context.tsx';
import { usePaletteHandle } from '../../context/palette-handles.ts';
import { Icon } from '../../components/Icon.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { useSize } from '../../interactions/use-size.ts';
import { FileHeader } from './FileHeader.tsx';
import { HexView } from './HexView.tsx';
import { DecodedView } from './DecodedView.tsx';
import { nameOf, reasonText, valueOf } from './span-text.ts';
import { useDecodedFile } from './use-decoded-file.ts';
import { useHighlightedSpans } from './use-highlighted-spans.ts';

interface FileReaderProps {
  readonly look: FilesUiState;
  /** The status of a machine's file, or null for a dropped file. */
  readonly status: FileStatus | null;
  /** The loaded part of the file, or null while it is loading. */
  readonly part: FilePart | null;
  readonly isPhone: boolean;
}

type ReadPart = Pick<FilePart, 'from' | 'bytes' | 'previous' | 'next'>;

/** Below this width, sixteen bytes per line would leave no space for the decoded view. */
const MIN_WIDTH_FOR_16_COLUMNS = 1000;

/** Shows a file's bytes on the left and their decoded fields on the right. */
export function FileReader({ look, status, part, isPhone }: FileReaderProps) {
  const reader = useRef<HTMLDivElement>(null);
  const isNarrow = (useSize(reader)?.width ?? 0) < MIN_WIDTH_FOR_16_COLUMNS;
  const strings = usePanelStrings();
  const { dropped } = look;
  const shown: ReadPart | null = useMemo(
    () => (dropped === null ? part : cutPart(dropped.name, dropped.bytes, look.from)),
    [dropped, part, look.from],
  );
  const name = dropped?.name ?? look.path ?? '';
  const bytes = shown?.bytes ?? null;
  const origin = shown?.from ?? 0;
  const request = useMemo(() => (bytes === null ? null : { name, bytes, origin }), [name, bytes, origin]);
  const decoded = useDecodedFile(request, dropped !== null);
  const reading = useHighlightedSpans(decoded?.spans ?? []);
  usePaletteHandle('meaningRows', reading.collapseAll);
  // A link may point to any byte, but a part starts at a batch boundary.
  const isLinked = look.from > 0 || look.picksFirstByte === true;
  const linked =
    isLinked && bytes !== null && decoded !== null && look.from >= origin && look.from < origin + bytes.length
      ? look.from
      : null;
  const [followed, setFollowed] = useState<number | null>(null);
  if (linked !== null && linked !== followed) {
    setFollowed(linked);
    reading.pickByte(linked);
  }
  // In the single-column layout, the tree above would push that byte out of view.
  useEffect(() => {
    if (isPhone && followed !== null)
      reader.current?.querySelector('.file-sheets')?.scrollIntoView({ block: 'nearest' });
  }, [isPhone, followed]);
  const [side, setSide] = useState<'bytes' | 'meaning'>('meaning');
  const totalBytes = dropped?.bytes.length ?? status?.dataEnd ?? 0;
  return (
    <div ref={reader} className="file-reader">
      <FileHeader look={look} status={status} name={name} totalBytes={totalBytes} picked={reading.cursor} />
      {decoded === null || decoded.problem === null ? null : <FileErrorNote problem={decoded.problem} />}
      {shown === null ? null : <PartBar look={look} part={shown} totalBytes={totalBytes} />}
      {shown === null || decoded === null ? (
        <p className="empty">{strings.files.reading}</p>
      ) : totalBytes === 0 ? (
        <p className="empty">{whyEmpty(strings, name)}</p>
      ) : (
        <>
          {isPhone ? (
            <div
              className="seg file-sides"
              role="radiogroup"
              aria-label={strings.files.sides}
              data-control={strings.files.sides}
            >
              {(['meaning', 'bytes'] as const).map((one) => (
                <button key={one} type="button" role="radio" aria-checked={side === one} onClick={() => setSide(one)}>
                  {strings.files[one]}
                </button>
              ))}
            </div>
          ) : null}
          <div className="file-sheets">
            {isPhone && side !== 'bytes' ? null : (
              <HexView
                bytes={shown.bytes}
                origin={origin}
                spans={decoded.spans}
                file={status}
                lit={reading.lit}
                cursor={reading.cursor}
                columns={isNarrow ? 8 : 16}
                onHover={reading.hoverByte}
                onPick={reading.pickByte}
              />
            )}
            {isPhone && side !== 'meaning' ? null : (
              <DecodedView
                rows={reading.rows}
                lit={reading.lit}
                highlightedKey={reading.highlightedKey}
                current={reading.current}
                onHover={reading.hoverRow}
                onPick={reading.pickRow}
                onToggle={reading.toggle}
              />
            )}
          </div>
          {isPhone && reading.lit === null ? null : <FieldDescription lit={reading.lit} />}
        </>
      )}
      {status !== null && status.sizeBytes > status.dataEnd ? (
        <p className="file-fold">
          {strings.files.preallocated(byteSize(status.sizeBytes - status.dataEnd), byteSize(status.sizeBytes))}
        </p>
      ) : null}
    </div>
  );
}

/** Explains why a file is empty. */
function whyEmpty({ files }: Dictionary, name: string): string {
  const kind = fileKindOf(name);
  return kind === 'log' || kind === 'index' || kind === 'timeindex' ? files.whyEmpty[kind] : files.noBytes;
}

/** Shows a file's error with Kafka's name for it, the reason and Kafka's log message. */
function FileErrorNote({ problem: error }: { readonly problem: FileDecodeError }) {
  const strings = usePanelStrings();
  return (
    <div className="file-problem" role="alert">
      <Icon name="warning" size={14} />
      <p>
        <b>{error.error}</b> {strings.files.problemAt(error.at, reasonText(strings.fields, error.reason))}
        {error.kafkaMessage === null ? null : <code>{error.kafkaMessage}</code>}
      </p>
    </div>
  );
}

/** Shows the highlighted field's full value and description. */
function FieldDescription({ lit }: { readonly lit: FileSpan | null }) {
  const strings = usePanelStrings();
  return (
    <div className="byte-read" id="byte-read" aria-live="polite">
      {lit === null ? (
        <p>{strings.files.hoverHint}</p>
      ) : (
        <>
          <p className="byte-value">
            <b className={`k-${lit.kind}`}>{nameOf(strings.fields, lit)}</b>{' '}
            <span className="mono">{valueOf(strings.fields, lit)}</span>{' '}
            <small>{strings.files.placeOf(lit.from, lit.to - 1)}</small>
          </p>
          <p>{strings.fields.about[lit.field]}</p>
        </>
      )}
    </div>
  );
}

/** Shows which part of a long file is displayed, with buttons for the others. */
function PartBar({
  look,
  part,
  totalBytes,
}: {
  readonly look: FilesUiState;
  readonly part: ReadPart;
  readonly totalBytes: number;
}) {
  const { playground } = usePage();
  const strings = usePanelStrings();
  if (part.previous === null && part.next === null) return null;
  const go = (from: number): void => setUiState(playground.store, { files: { ...look, from } });
  return (
    <div className="part-bar">
      <button
        type="button"
        className="btn slim"
        disabled={part.previous === null}
        onClick={() => go(part.previous ?? 0)}
      >
        {strings.files.earlier}
      </button>
      <span className="mono">{strings.files.partOf(part.from, part.from + part.bytes.length, totalBytes)}</span>
      <button type="button" className="btn slim" disabled={part.next === null} onClick={() => go(part.next ?? 0)}>
        {strings.files.later}
      </button>
      <button
        type="button"
        className="btn slim"
        disabled={part.next === null}
        onClick={() => go(Number.MAX_SAFE_INTEGER)}
      >
        {strings.files.newest}
      </button>
    </div>
  );
}
