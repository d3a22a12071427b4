import { setUiState } from '../../app/store/playground-store.ts';
import { CodeWords } from '../components/CodeBreaks.tsx';
import { showNotice } from '../components/notices.ts';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { Prose } from '../glossary/Prose.tsx';
import { copyText } from '../interactions/copy-text.ts';
import { useLessons } from './use-lesson.ts';
import { currentPhase } from '../../lessons/open-lesson.ts';
import { download } from '../../downloads/download.ts';

const COMMAND = /`((?:kafka-|zookeeper-shell|kcat)[^`\n]*)`/;

/** Renders a lesson's text. A terminal command between backticks gets a line of its own, with Run and Copy. */
export function LessonProse({ text }: { readonly text: string }) {
  return text
    .split(COMMAND)
    .map((part, i) => (i % 2 === 0 ? <Prose key={i} text={part} /> : <CommandLine key={i} line={part} />));
}

export function CommandLine({ line }: { readonly line: string }) {
  const { playground } = usePage();
  const strings = useStrings().lessons.command;
  const isSolved = useLessons(({ open }) => open !== null && currentPhase(open) === 'after');
  const run = async (): Promise<void> => {
    const { terminalOf } = await download(() => import('../../app/terminal/terminal.ts'));
    setUiState(playground.store, { isTerminalOpen: true });
    terminalOf(playground).run(line);
    // A solved lesson is paused, and a tool gets its response only while time passes.
    if (isSolved) playground.session.play();
  };
  const copy = async (): Promise<void> =>
    showNotice(
      (await copyText(line)) ? { kind: 'done', text: strings.copied } : { kind: 'refused', text: strings.notCopied },
    );
  return (
    <span className="lesson-command">
      <code>
        <CodeWords text={line} />
      </code>
      <button
        type="button"
        className="btn"
        onClick={() => void run().catch((error: unknown) => showNotice({ kind: 'refused', text: String(error) }))}
      >
        {strings.run}
      </button>
      <button type="button" className="btn" onClick={() => void copy()}>
        {strings.copy}
      </button>
    </span>
  );
}
