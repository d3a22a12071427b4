import type { FileStatus } from '../../../engine/machine/disk-view.ts';
import type { FilesUiState } from '../../../app/store/playground-store.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useSend } from '../../menus/use-send.ts';
import { hintOf } from './FileTree.tsx';
import { PAGE_BYTES } from './pages.ts';
import { useDownload } from './use-download.ts';
import { useGuard } from '../../components/use-guard.ts';

/** Shows a file's name, size and purpose. */
export function FileHeader(props: {
  readonly look: FilesUiState;
  readonly status: FileStatus | null;
  readonly name: string;
  readonly totalBytes: number;
  readonly picked: number | null;
}) {
  const guard = useGuard();
  const { look, status, name, totalBytes, picked } = props;
  const strings = useStrings();
  const download = useDownload();
  const send = useSend();
  const page = picked === null ? null : Math.floor(picked / PAGE_BYTES);
  const dirtyBytes = status === null ? 0 : status.dataEnd - status.onDeviceUpTo;
  return (
    <header className="file-head">
      <div className="file-title">
        <h3 className="mono">{name}</h3>
        <span className="dim">{byteSize(totalBytes)}</span>
        {dirtyBytes > 0 ? <b className="at-risk">{strings.files.onlyInCache(byteSize(dirtyBytes))}</b> : null}
        <span className="spacer" />
        {status !== null && page !== null && picked !== null ? (
          <button
            type="button"
            className="btn slim"
            title={strings.files.rotHint}
            {...guard('disk')}
            onClick={() =>
              send([{ type: 'corruptPage', machine: look.host, path: status.path, page, byte: picked % PAGE_BYTES }])
            }
          >
            <Icon name="warning" size={12} />
            {strings.files.rot(picked)}
          </button>
        ) : null}
        {status === null ? null : (
          <button type="button" className="btn slim" onClick={() => download.file(look.host, status.path)}>
            <Icon name="disk" size={12} />
            {strings.files.download}
          </button>
        )}
      </div>
      <p className="file-hint">{hintOf(strings, name)}</p>
    </header>
  );
}
