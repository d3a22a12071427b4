import { readImportText } from '../../app/files/parse-import.ts';
import { useStrings } from '../context/playground-context.tsx';
import { FileButton } from './FileButton.tsx';
import { showNotice } from './notices.ts';

/** Loads a file's text into a dialog, or shows a notice if it is not text. */
export function TextFileButton({
  label,
  multiple = false,
  onText,
}: {
  readonly label?: string;
  readonly multiple?: boolean;
  readonly onText: (text: string, fileName: string) => void;
}) {
  const strings = useStrings().sharing;
  const choose = async (files: readonly File[]): Promise<void> => {
    for (const file of files) {
      const text = await readImportText(file);
      if (text === null) showNotice({ kind: 'refused', text: strings.openNoText(file.name) });
      else onText(text, file.name);
    }
  };
  return (
    <FileButton
      icon="open"
      text={label ?? strings.openFile}
      multiple={multiple}
      onFile={(...files) => void choose(files)}
    />
  );
}
