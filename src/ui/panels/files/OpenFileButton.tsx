import { usePage, useWords } from '../../context/playground-context.tsx';
import { FileButton } from '../../components/FileButton.tsx';
import { openGivenFile } from './open-given-file.ts';

export function OpenFileButton() {
  const { playground } = usePage();
  const words = useWords();
  return (
    <FileButton
      icon="search"
      text={words.files.openFile}
      onFile={(file) => void openGivenFile(file, playground, words)}
    />
  );
}
