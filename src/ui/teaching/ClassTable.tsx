import type { Lesson } from '../../lessons/format/lesson.ts';
import { resultsTable, csvLines, type ResultRow } from '../../lessons/results/results-table.ts';
import { TABLE_WORDS } from '../../lessons/results/table-words.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { pageAddress } from '../interactions/page-address.ts';
import { saveFile } from '../interactions/save-file.ts';

/** Shows who reached which goal, and how the class answered. */
export function ClassTable({ lesson, rows }: { readonly lesson: Lesson; readonly rows: readonly ResultRow[] }) {
  const { playground } = usePage();
  const { teaching } = usePanelStrings();
  const language = usePlayground((state) => state.preferences.language);
  const table = resultsTable(lesson, rows, language);
  const { caveat, reached, notReached } = TABLE_WORDS[language];
  const open = ({ verdict }: ResultRow, name: string): void => {
    if (verdict?.kind !== 'replayed') return;
    const run = { ...verdict.run, intro: { title: name, note: lesson.title[language] } };
    const encoded = encodeLink(run);
    // Another tab leaves the table in view. A run that does not fit in a link opens in this one.
    if (encoded.ok) window.open(pageAddress() + encoded.link, '_blank', 'noopener');
    else playground.openRun(run);
  };
  return (
    <>
      <p className="note">{caveat}</p>
      <div className="results-table" role="group" aria-label={teaching.tabs.results} tabIndex={0}>
        <table>
          <thead>
            <tr>
              {table.header.map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, i) => {
              const [line, name = '', ...cells] = table.rows[i] ?? [];
              return (
                <tr key={i}>
                  <td className="dim">{line}</td>
                  <th scope="row">
                    {row.verdict?.kind === 'replayed' ? (
                      <button type="button" title={teaching.openRun(name)} onClick={() => open(row, name)}>
                        {name}
                      </button>
                    ) : (
                      name
                    )}
                  </th>
                  {cells.map((cell, column) => (
                    <td
                      key={column}
                      className={cell === reached ? 'is-reached' : cell === notReached ? 'is-missed' : undefined}
                    >
                      {cell}
                    </td>
                  ))}
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
      <dl className="results-summary">
        {table.summary.map(({ heading, lines }) => (
          <div key={heading}>
            <dt>{heading}</dt>
            {lines.map((line) => (
              <dd key={line}>{line}</dd>
            ))}
          </div>
        ))}
      </dl>
      <button
        type="button"
        className="btn"
        onClick={() =>
          saveFile(
            'results.csv',
            new Blob(
              csvLines(table).map((line) => `${line}\r\n`),
              { type: 'text/csv' },
            ),
          )
        }
      >
        <Icon name="save" size={14} />
        {teaching.exportCsv}
      </button>
    </>
  );
}
