import { setUiState } from '../../app/store/playground-store.ts';
import { FileButton } from '../components/FileButton.tsx';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { addImportFiles } from '../components/add-import-files.ts';

/** Lists the files of the import dialog, with buttons that add and remove them. */
export function ImportFiles() {
  const { playground } = usePage();
  const strings = useStrings();
  const files = usePlayground((state) => state.uiState.givenFiles);
  return (
    <div className="import-files">
      <FileButton
        icon="open"
        multiple
        text={strings.sharing.openFiles}
        onFile={(...chosen) => void addImportFiles(chosen, playground, strings)}
      />
      {files.map((file) => (
        <button
          key={file.text}
          type="button"
          className="btn"
          aria-label={strings.sharing.openRemove(file.name)}
          onClick={() => setUiState(playground.store, { givenFiles: files.filter((other) => other !== file) })}
        >
          <span className="mono">{file.name}</span>
          <Icon name="cross" size={12} />
        </button>
      ))}
    </div>
  );
}
