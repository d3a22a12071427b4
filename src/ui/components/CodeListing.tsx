import { memo, type CSSProperties, type ReactNode } from 'react';
import type { JavaLine } from '../../engine/client/application/java-listing.ts';
import { CodeBreaks } from './CodeBreaks.tsx';
import { Icon } from './Icon.tsx';
import { javaTokens } from './java-tokens.ts';
import '../theme/code-listing.css';

interface CodeListingProps {
  readonly label: string;
  readonly lines: readonly JavaLine[];
  /** The running line, counted from 1. */
  readonly markedLine: number | null;
  /** The text beside the running line. Only screen readers get it if the line leaves no space. */
  readonly note?: ReactNode;
}

/** Shows lines of Java that cannot be edited, and marks the running one. */
export function CodeListing({ label, lines, markedLine, note }: CodeListingProps) {
  return (
    <ol className="code-lines" aria-label={label}>
      {lines.map((line, i) => (
        <li key={i} className="code-line" aria-current={i + 1 === markedLine ? 'step' : undefined}>
          <span className="code-gutter" aria-hidden="true">
            <span className="code-mark">{i + 1 === markedLine ? <Icon name="arrowRight" size={14} /> : null}</span>
            {i + 1}
          </span>
          <span className="code-text">
            <JavaText {...line} />
            {i + 1 === markedLine ? <RunningNote>{note}</RunningNote> : null}
          </span>
        </li>
      ))}
    </ol>
  );
}

/** Colours one line of Java. A long line wraps at a space or after a bracket, with a hanging indent. */
export const JavaText = memo(function JavaText({ depth, text }: JavaLine) {
  return (
    <code className="java" lang="en" translate="no" style={{ '--depth': depth } as CSSProperties}>
      {javaTokens(text).map((token, i) => (
        <span key={i} className={`java-${token.kind}`}>
          {token.kind === 'string' ? (
            <CodeBreaks text={token.text} />
          ) : (
            token.text.split(/(?<=\()(?!\))/).flatMap((part, j) => (j === 0 ? [part] : [<wbr key={j} />, part]))
          )}
        </span>
      ))}
    </code>
  );
});

/** Takes only the space that its line leaves, so that the lines stay in place while the program runs. */
export function RunningNote({ children }: { readonly children: ReactNode }) {
  return (
    <span className="code-running">
      <span>{children}</span>
    </span>
  );
}
