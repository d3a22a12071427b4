import { useEffect, useRef } from 'react';
import type { FileStatus } from '../../../engine/machine/disk-view.ts';
import { setUiState, type FilesUiState } from '../../../app/store/playground-store.ts';
import { focusKey } from '../../../app/store/selectors.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { firstFile, unwrittenBytes } from './file-tree.ts';
import { FileTree } from './FileTree.tsx';
import { FileReader } from './FileReader.tsx';
import { DiskNote } from './DiskNote.tsx';
import { OpenFileButton } from './OpenFileButton.tsx';
import { useDownload } from './use-download.ts';
import { brokerIdOf } from '../../../engine/metadata/hosts.ts';

const NONE: readonly string[] = [];

/** Shows a machine's disk or a dropped file as a tree, a hex view and decoded fields. */
export function FilesPanel({ look, isPhone }: { readonly look: FilesUiState; readonly isPhone: boolean }) {
  const { playground } = usePage();
  const strings = useStrings();
  const panel = useRef<HTMLElement>(null);
  const files = usePlayground((state) => state.files);
  const focus = usePlayground(focusKey);
  const faults = usePlayground(
    (state) => state.view.brokers.find((row) => row.host === look.host)?.disk.faults ?? null,
  );
  const isThere = files?.host === look.host;
  const all: readonly FileStatus[] = isThere ? files.files : [];
  const status = all.find((file) => file.path === look.path) ?? null;
  const part = isThere && files.chosen?.path === look.path ? files.chosen : null;
  const wanted = look.path === null && look.dropped === null && all.length > 0 ? firstFile(all, focus) : null;
  const close = (): void => setUiState(playground.store, { files: null });
  useEffect(() => {
    if (wanted !== null) setUiState(playground.store, { files: { ...look, path: wanted, from: 0 } });
  }, [wanted, look, playground]);
  useEffect(() => {
    const before = document.activeElement;
    panel.current?.focus();
    return () => {
      if (before instanceof HTMLElement || before instanceof SVGElement) before.focus();
    };
  }, []);
  return (
    <section
      ref={panel}
      className={isPhone ? 'files-panel phone-files' : 'files-panel'}
      aria-label={strings.files.label}
      tabIndex={-1}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        event.stopPropagation();
        close();
      }}
    >
      <PanelHead look={look} files={all} onClose={isPhone ? close : null} />
      <div className="files-body">
        {look.dropped === null ? (
          <div className={isPhone ? 'files-side' : 'stack files-side'}>
            {isThere || files === null ? (
              <>
                <DiskNote faults={faults} />
                <FileTree
                  key={look.host}
                  files={all}
                  chosen={look.path}
                  failedDirs={faults?.failedDirs ?? NONE}
                  onChoose={(path) => setUiState(playground.store, { files: { ...look, path, from: 0 } })}
                />
              </>
            ) : (
              <p className="empty">{strings.files.noDisk}</p>
            )}
          </div>
        ) : null}
        {look.dropped !== null ? (
          <FileReader key={look.dropped.name} look={look} status={null} part={null} isPhone={isPhone} />
        ) : look.path === null ? (
          <p className="empty">{strings.files.chooseOne}</p>
        ) : status === null ? (
          <p className="empty">{isThere ? strings.files.gone(look.path) : strings.files.reading}</p>
        ) : (
          <FileReader key={`${look.host} ${look.path}`} look={look} status={status} part={part} isPhone={isPhone} />
        )}
      </div>
    </section>
  );
}

function PanelHead({
  look,
  files,
  onClose,
}: {
  readonly look: FilesUiState;
  readonly files: readonly FileStatus[];
  readonly onClose: (() => void) | null;
}) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const brokers = usePlayground((state) => state.view.brokers);
  const members = usePlayground((state) => state.view.quorum.servers);
  const download = useDownload();
  const dataBytes = files.reduce((sum, file) => sum + file.dataEnd, 0);
  const atRisk = files.reduce((sum, file) => sum + unwrittenBytes(file), 0);
  const folder = look.path === null || !look.path.includes('/') ? '' : look.path.slice(0, look.path.lastIndexOf('/'));
  const sum = look.dropped === null ? strings.files.sum(files.length, byteSize(dataBytes)) : strings.files.staysHere;
  const hosts = [...new Set([...brokers, ...members].map((row) => row.host))];
  return (
    <div className="files-top">
      <header className="files-head">
        {onClose === null && look.dropped === null ? null : (
          <h2>{look.dropped === null ? strings.files.title : strings.files.droppedTitle}</h2>
        )}
        {look.dropped === null || hosts.length > 0 ? (
          <select
            aria-label={strings.files.machine}
            value={look.dropped === null ? look.host : ''}
            onChange={(event) =>
              setUiState(playground.store, {
                files: { host: event.currentTarget.value, path: null, from: 0, dropped: null },
              })
            }
          >
            {look.dropped === null ? null : <option value="">{look.dropped.name}</option>}
            {hosts.map((host) => {
              const brokerId = brokerIdOf(servers, host);
              return (
                <option key={host} value={host}>
                  {brokerId === null ? host : strings.stage.broker(brokerId)}
                </option>
              );
            })}
          </select>
        ) : null}
        <p key={`${hosts.length} ${sum}`} className="files-sum">
          {sum}
          {look.dropped === null && atRisk > 0 ? (
            <b className="at-risk">{strings.files.onlyInCache(byteSize(atRisk))}</b>
          ) : null}
        </p>
        <span className="spacer" />
        {onClose === null ? null : (
          <IconButton icon="cross" className="ghost" label={strings.files.close} onPress={onClose} />
        )}
      </header>
      <div className="files-tools">
        {/* Wait until a file is chosen, because it determines the button's width. */}
        {look.dropped === null && look.path !== null ? (
          <button
            type="button"
            className="btn"
            disabled={files.length === 0}
            onClick={() => download.folder(look.host, folder)}
          >
            <Icon name="disk" size={13} />
            {folder === '' ? strings.files.downloadAll : strings.files.downloadFolder(folder)}
          </button>
        ) : null}
        <OpenFileButton />
      </div>
    </div>
  );
}
