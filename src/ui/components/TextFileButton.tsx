import { readImportText } from '../../app/files/parse-import.ts';
import { useStrings } from '../context/playground-context.tsx';
import { FileButton } from './FileButton.tsx';
import { showNotice } from './notices.ts';

/** Loads a file's text into a dialog, or shows a notice if it is not text. */
export function TextFileButton({
  label,
  onText,
}: {
  readonly label?: string;
  readonly onText: (text: string) => void;
}) {
  const strings = useStrings().sharing;
  const choose = async (file: File): Promise<void> => {
    const text = await readImportText(file);
    if (text === null) showNotice({ kind: 'refused', text: strings.openNoText(file.name) });
    else onText(text);
  };
  return <FileButton icon="open" text={label ?? strings.openFile} onFile={(file) => void choose(file)} />;
}
