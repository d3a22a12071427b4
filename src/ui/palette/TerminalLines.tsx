import { useStore } from 'zustand';
import { useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { Waiting } from '../commands/Progress.tsx';
import { terminal } from './terminal.ts';

/** Shows the command lines and their output, newest first. */
export function TerminalLines({ id }: { readonly id: string }) {
  const strings = useStrings();
  const ran = useStore(terminal, (state) => state.ran);
  return (
    <div id={id} className="terminal" role="log" aria-label={strings.palette.printed}>
      {ran.map(({ id: key, line, printed }) => (
        <section key={key}>
          <pre className="terminal-line">$ {line}</pre>
          {printed === null ? (
            <Waiting />
          ) : printed.length === 0 ? (
            <p className="terminal-done">
              <Icon name="check" size={13} />
              {strings.palette.done}
            </p>
          ) : (
            <pre>{printed.join('\n').replace(/^\n/, '')}</pre>
          )}
        </section>
      ))}
    </div>
  );
}
